package io.gossamer.calls.protocol;

import java.util.List;

/**
 * The beginnings of the error messages that are quoted. The longest that fits is taken. In a form,
 *
 * <ul>
 *   <li>{@code {}} is a value, which is left out;
 *   <li>{@code {name}} is the name of something that the server has, such as a constraint;
 *   <li>{@code {words}} is a name that the client has sent, which stays only if the {@link Vocabulary} knows it;
 *   <li>{@code {number}}, {@code {status}} and {@code {errno}} are a small number, a status such as 5.1.1, and an error of the system.
 * </ul>
 */
final class ErrorForms {
    private static final String POSTGRESQL = """
            cannot execute {words} in a read-only transaction
            cannot execute {words} during recovery
            cannot set transaction read-write mode during recovery
            canceling statement due to statement timeout
            canceling statement due to lock timeout
            canceling statement due to user request
            canceling statement due to conflict with recovery
            canceling authentication due to timeout
            terminating connection
            terminating connection due to administrator command
            terminating connection due to conflict with recovery
            terminating connection due to idle-in-transaction timeout
            terminating connection due to transaction timeout
            terminating connection due to unexpected postmaster exit
            terminating connection because of crash of another server process
            the database system is {words}
            the database system is not yet accepting connections
            the database system is not accepting connections
            database is not accepting commands
            database "{name}" is not currently accepting connections
            sorry, too many clients already
            remaining connection slots are reserved
            too many connections for role "{name}"
            too many connections for database "{name}"
            could not fork new process for connection: {errno}
            could not {words} file "{name}": {errno}
            could not write to log file {}: {errno}
            could not read block {number} in file "{name}"
            could not resize shared memory segment {} bytes: {errno}
            could not obtain lock on relation "{name}"
            could not obtain lock on row in relation "{name}"
            could not serialize access due to concurrent update
            could not serialize access due to read/write dependencies among transactions
            could not connect to server "{name}"
            out of memory
            out of shared memory
            stack depth limit exceeded
            temporary file size exceeds temp_file_limit
            invalid page in block {number} of relation {name}
            missing chunk number
            deadlock detected
            current transaction is aborted, commands ignored until end of transaction block
            password authentication failed for user "{words}"
            no pg_hba.conf entry for host "{}", user "{words}", database "{words}"
            pg_hba.conf rejects connection for host "{}", user "{words}", database "{words}"
            role "{words}" does not exist
            role "{name}" is not permitted to log in
            database "{words}" does not exist
            schema "{words}" does not exist
            relation "{words}" does not exist
            relation "{name}" already exists
            type "{words}" does not exist
            column "{words}" does not exist
            column {words} does not exist
            column "{words}" of relation "{name}" does not exist
            column "{name}" is of type {words} but expression is of type {words}
            column reference "{name}" is ambiguous
            function {words}({}) does not exist
            operator does not exist
            prepared statement "{}" does not exist
            prepared statement "{}" already exists
            cached plan must not change result type
            permission denied
            permission denied for {words} {name}
            permission denied for database "{name}"
            must be owner of {words} {name}
            duplicate key value violates unique constraint "{name}"
            null value in column "{name}" of relation "{name}" violates not-null constraint
            null value in column "{name}" violates not-null constraint
            new row for relation "{name}" violates check constraint "{name}"
            new row violates row-level security policy
            insert or update on table "{name}" violates foreign key constraint "{name}"
            update or delete on table "{name}" violates foreign key constraint "{name}"
            no partition of relation "{name}" found for row
            nextval: reached maximum value of sequence "{name}"
            invalid input syntax for type {words}
            invalid input value for enum {name}
            invalid byte sequence for encoding
            invalid message format
            value too long for type {words}({number})
            integer out of range
            smallint out of range
            bigint out of range
            numeric field overflow
            division by zero
            more than one row returned by a subquery used as an expression
            syntax error at or near "{}"
            syntax error at end of input
            extra data after last expected column
            missing data for column "{name}"
            COPY from stdin failed""";

    private static final String PGBOUNCER = """
            no more connections allowed
            query_wait_timeout
            query_timeout
            client_login_timeout
            server conn crashed?
            server login has been failing
            pgbouncer cannot connect to server
            no such database
            no such user
            SASL authentication failed
            password authentication failed""";

    private static final String MYSQL = """
            Too many connections
            User {words} already has more than 'max_user_connections' active connections
            User '{name}' has exceeded the '{name}' resource
            Host '{}' is blocked because of many connection errors
            Host '{}' is not allowed to connect to this {words} server
            Access denied for user '{words}'@'{name}'
            Access denied for user '{words}'@'{name}' (using password: {words})
            Access denied for user '{name}'@'{name}' to database '{words}'
            Access denied; you need (at least one of) the {words} privilege(s) for this operation
            Access denied, this account is locked
            Your password has expired
            {words} command denied to user '{name}'
            The {words} server is running with the {words} option so it cannot execute this statement
            Cannot execute statement in a READ ONLY transaction
            Running in read-only mode
            Table '{name}' is read only
            The table '{name}' is full
            Disk full
            Disk got full writing
            Error writing file '{name}'
            Can't create/write to file
            Can't create a new thread
            Can't open file
            Can't create more than max_prepared_stmt_count statements
            Got error {number} from storage engine
            Got error {number} "{errno}" from storage engine
            Got a packet bigger than 'max_allowed_packet' bytes
            Out of memory
            Out of sort memory
            Table '{name}' is marked as crashed
            Lock wait timeout exceeded
            Lock wait timeout exceeded; try restarting transaction
            Deadlock found when trying to get lock; try restarting transaction
            Query execution was interrupted
            Query execution was interrupted (max_statement_time exceeded)
            Query execution was interrupted, maximum statement execution time exceeded
            Connection was killed
            Server shutdown in progress
            WSREP has not yet prepared node for application use
            Max connect timeout reached while reaching hostgroup {number}
            No database selected
            Unknown database '{words}'
            Unknown column '{words}' in '{}'
            Unknown prepared statement handler
            Table '{words}' doesn't exist
            Table '{name}' already exists
            PROCEDURE {words} does not exist
            FUNCTION {words} does not exist
            Duplicate entry '{}' for key '{name}'
            Column '{name}' cannot be null
            Column count doesn't match value count
            Field '{name}' doesn't have a default value
            Data too long for column '{name}'
            Data truncated for column '{name}'
            Out of range value for column '{name}'
            Incorrect {words} value: '{}' for column `{name}`.`{name}`.`{name}`
            Incorrect {words} value: '{}' for column '{name}'
            Cannot add or update a child row: a foreign key constraint fails
            Cannot delete or update a parent row: a foreign key constraint fails
            Failed to read auto-increment value from storage engine
            Illegal mix of collations
            Subquery returns more than 1 row
            You have an error in your SQL syntax""";

    private static final String REDIS = """
            OOM command not allowed when used memory > 'maxmemory'.
            MISCONF {words} is configured to save RDB snapshots, but it's currently unable to persist to disk.
            MISCONF {words} is configured to save RDB snapshots, but it is currently not able to persist on disk.
            MISCONF Errors writing to the AOF file: {errno}
            READONLY You can't write against a read only replica.
            LOADING {words} is loading the dataset in memory
            BUSY {words} is busy running a script.
            MASTERDOWN Link with MASTER is down
            CLUSTERDOWN The cluster is down
            CLUSTERDOWN Hash slot not served
            NOREPLICAS Not enough good replicas to write.
            NOMASTERLINK Can't SYNC while not connected with my master
            DENIED {words} is running in protected mode
            WRONGTYPE Operation against a key holding the wrong kind of value
            NOAUTH Authentication required.
            WRONGPASS invalid username-password pair
            WRONGPASS invalid username-password pair or user is disabled.
            NOPERM {} has no permissions to run the '{words}' command
            NOPERM {} has no permissions to access
            NOPERM No permissions to access a {words}
            EXECABORT Transaction discarded because of previous errors.
            CROSSSLOT Keys in request don't hash to the same slot
            NOGROUP No such key '{}' or consumer group '{}'
            NOGROUP No such consumer group '{}'
            BUSYKEY Target key name already exists.
            ERR max number of clients reached
            ERR unknown command '{}'
            ERR unknown command `{}`
            ERR unknown subcommand '{}'
            ERR wrong number of arguments for '{words}' command
            ERR value is not an integer or out of range
            ERR value is not a valid float
            ERR increment or decrement would overflow
            ERR invalid expire time
            ERR invalid password
            ERR syntax error
            ERR no such key
            ERR DB index is out of range
            ERR Protocol error
            ERR AUTH <password> called without any password configured
            ERR Client sent AUTH, but no password is set""";

    /** Of Postfix, Exim and Dovecot, after the reply's code. */
    private static final String SMTP = """
            {status} Insufficient system storage
            {status} Error: queue file write error
            {status} Error: too many recipients
            {status} Error: message file too big
            {status} Error: no valid recipients
            {status} Error: authentication failed
            {status} Message size exceeds fixed limit
            {status} Must issue a STARTTLS command first
            {status} Authentication required
            {status} Authentication credentials invalid
            {status} Temporary authentication failure
            {status} Service unavailable
            {status} Server configuration error
            {status} {} Error: too many connections
            {status} {} Error: too many errors
            {status} {} Error: timeout exceeded
            {status} <{}>: Temporary lookup failure
            {status} <{}>: Relay access denied
            {status} <{}>: {words} rejected: Access denied
            {status} <{}>: {words} rejected: Domain not found
            {status} <{}>: {words} rejected: Greylisted
            {status} <{}>: {words} rejected: Server configuration problem
            {status} <{}>: {words} rejected: User unknown in {words} table
            {status} <{}> User doesn't exist
            {status} <{}> Quota exceeded
            {status} <{}> Mailbox is full
            {status} <{}> Internal error occurred
            {status} <{}> Temporary internal error
            Too many concurrent SMTP connections
            Temporary local problem
            Space shortage, please try later
            Insufficient system storage
            Unrouteable address
            Sender verify failed
            relay not permitted""";

    static final List<String> ALL =
            String.join("\n", POSTGRESQL, PGBOUNCER, MYSQL, REDIS, SMTP).lines().toList();

    private ErrorForms() {}
}
