# packaging/build lays out the files, and defines tree, package_version and glibc.

# The files are packed as they are.
%global __os_install_post %{nil}
%global debug_package %{nil}
%global _build_id_links none
%global _binary_payload w6.gzdio

Name: gossamer
Version: %{package_version}
Release: 1
Summary: Peer-to-peer monitoring mesh
License: Apache-2.0 AND GPL-2.0-only WITH Classpath-exception-2.0
# Otherwise the package would offer its private runtime to others, and need X11 for libraries that are never loaded.
AutoReqProv: no
Requires: libc.so.6(GLIBC_%{glibc})(64bit), libgcc_s.so.1()(64bit), libstdc++.so.6()(64bit), libz.so.1()(64bit)
Requires: coreutils, findutils, gawk, grep, sed, /usr/sbin/useradd
Recommends: ca-certificates

%description
One daemon on each host watches the network, the host and its applications,
and sends one page that names the cause. There is no central server.

%install
mkdir -p "%{buildroot}"
cp -al "%{tree}/." "%{buildroot}"

%post
# The scripts take dpkg's arguments.
if [ "$1" = 1 ]; then set -- configure; else set -- configure earlier; fi
%include %{_sourcedir}/postinst

%preun
if [ "$1" = 0 ]; then set -- remove; fi
%include %{_sourcedir}/prerm

%postun
%include %{_sourcedir}/postrm

%files
%defattr(-,root,root,-)
%dir /etc/gossamer
/usr/bin/gossamer
/usr/lib/gossamer
/usr/lib/systemd/system/*
/usr/share/bash-completion/completions/*
/usr/share/doc/gossamer
/usr/share/gossamer
/usr/share/man/man1/*
