Set($rtname, 'corp.test');
Set($Organization, 'corp.test');
Set($CorrespondAddress, 'support@corp.test');
Set($CommentAddress, 'support-comment@corp.test');
Set($WebDomain, 'help.corp.test');
Set($WebPort, 443);
Set($WebBaseURL, 'https://help.corp.test');
Set($WebPath, '/rt');
Set($DatabaseType, 'Pg');
Set($DatabaseHost, 'db.corp.test');
Set($DatabaseName, 'rtdb');
Set($DatabaseUser, 'rtuser');
Set($DatabasePassword, 'rtuser');
# The default cost takes a quarter of a second for each login.
Set($BcryptCost, 6);
