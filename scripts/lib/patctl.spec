# For scripts/package, which defines package_version, package_summary, package_description and package_files.
%global __os_install_post %{nil}
%global debug_package %{nil}
%global _build_id_links none
# Builds of the same commit are identical, and the rpm of RHEL 8 can read them.
%global _buildhost libpatroni.invalid
%global use_source_date_epoch_as_buildtime 1
%global clamp_mtime_to_source_date_epoch 1
%global _binary_filedigest_algorithm 8
%global _binary_payload w6.gzdio

Name: patctl
Version: %{package_version}
Release: 1
Summary: %{package_summary}
License: Apache-2.0
# Loaded at run time. The name of its package differs between distributions.
Recommends: libpq.so.5()(64bit)

%description
%{package_description}

%install
mkdir -p "%{buildroot}"
cp -a "%{package_files}/." "%{buildroot}"

%files
%defattr(-,root,root,-)
/usr/bin/*
/usr/lib/patctl
/usr/lib/systemd/system/*
/usr/share/bash-completion/completions/*
/usr/share/fish/vendor_completions.d/*
/usr/share/man/man1/*
/usr/share/patctl
/usr/share/zsh/site-functions/*
%doc /usr/share/doc/patctl
%license /usr/share/licenses/patctl
