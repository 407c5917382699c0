"""The one owner of standby, maintenance, target-role, bans and failures on record.  See docs/dev/settings.md."""
