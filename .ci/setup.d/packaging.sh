# shellcheck shell=bash
apt_install binutils busybox curl groff-base rpm
conda_install kubernetes-helm
