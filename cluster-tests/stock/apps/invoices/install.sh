#!/bin/bash
# Sourced by ../../install.
debian clamav-daemon dropbear-bin etcd-client etcd-server gearman-job-server groff-base h2o nsd openssh-client openssh-sftp-server \
    python3-etcd3 python3-flask python3-pymongo python3-waitress
once invoices 7.0.34 conda mongodb=7.0.34
