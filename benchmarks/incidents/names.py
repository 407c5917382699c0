"""The names, addresses and paths of one made-up site."""

from dataclasses import dataclass
from random import Random

NODES = ("node01", "node02")
GATEWAY = "192.168.200.250"  # the lab's workstation, behind which the peer is
PEER_PORT = 8500


def word(random: Random) -> str:
    """Return a word that can be pronounced, and that no row of the knowledge base has."""
    syllables = (random.choice("bdfgklmnprstvz") + random.choice("aeiou") for _ in range(random.randint(2, 3)))
    return "".join(syllables) + random.choice("klmnrx")


@dataclass(frozen=True)
class Names:
    """What a site calls its things."""

    company: str
    app: str
    resource: str
    address_resource: str
    group: str
    bystander: str  # a resource that has nothing to do with the service
    administrator: str
    address: str
    host: str  # the name of the address
    port: int
    peer: str  # a server in another network
    peer_address: str
    volume: str  # the service's own file system

    @property
    def peer_network(self) -> str:
        """The network that needs a route."""
        return self.peer_address.rpartition(".")[0] + ".0/24"


def names_from(random: Random) -> Names:
    """Return a site's names."""
    company, app = word(random), word(random)
    stem = random.choice([app, word(random)])
    prefix = random.choice(["", "p_", "rsc_", "res-"])
    return Names(
        company=company,
        app=app,
        resource=prefix + stem + random.choice(["_srv", "-main", "1"]),
        address_resource=prefix + random.choice(["vip", "ip_" + stem, "addr"]),
        group=random.choice(["g_", "grp-"]) + stem,
        bystander=prefix + word(random),
        administrator="adm" + word(random),
        address=f"192.168.200.{random.randint(20, 59)}",
        host=f"{word(random)}.{company}.example",
        port=random.choice([random.randint(2100, 8400), random.randint(9000, 19000)]),
        peer=f"{word(random)}.{company}.example",
        peer_address=f"10.{random.randint(1, 250)}.{random.randint(1, 250)}.{random.randint(2, 250)}",
        volume=random.choice(["/srv/", "/data/", "/mnt/", "/var/opt/"]) + word(random),
    )
