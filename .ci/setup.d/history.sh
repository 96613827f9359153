# shellcheck shell=bash
# libyuma-base holds the RFC 8345 YANG modules.
apt_install prometheus victoria-metrics libyang2-tools libyuma-base poppler-utils poppler-data fonts-droid-fallback
