"""A cron job is named after a program, never after an argument."""

import pytest

from ha_report.logs.reader.jobs import CronJob


@pytest.mark.parametrize(
    ("command", "name"),
    [
        ("$HOME/bin/tidy.sh --full; rm -f /run/tidy", "tidy.sh"),
        ("[ -x /usr/lib/sweep ] && if [ ! -d /run/busy ]; then /usr/lib/sweep; fi", "sweep"),
        ('"/usr/bin/mysqldump" -pHunter2 shop', "mysqldump"),
        ("PGPASSWORD='one; two' pg_dump shop", "pg_dump"),
        ("PATH=/bin; DAY=$(date +%F); tar c shop", "tar"),
        ("PGPASSWORD=$(echo Hunter2) pg_dump shop", "pg_dump"),
        ("command -v mysqldump && command mysqldump -pHunter2", "mysqldump"),
        ("cd /var/spool && (rotate -q)", "rotate"),
        ("nice /usr/local/bin/backup -q", "backup"),
        ("find /srv/shop -name '*.tmp' -delete", "find"),
        ("/usr/local/bin/rsync -a /srv/shop /mnt", "rsync"),
        ("find /srv/shop -exec /opt/pack {} +", "pack"),
        ("cd /srv/shop && ./tidy > /home/ann/log", "tidy"),
    ],
)
def test_the_name_of_a_job(command, name):
    assert CronJob("root", command).name == name
