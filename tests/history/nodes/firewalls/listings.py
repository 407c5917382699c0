"""Writes the listings of small firewalls."""


def nft(*rules, policy="accept", hook="input", family="inet", other=""):
    head = [f"table {family} t {{", "chain c {", f"type filter hook {hook} priority 0; policy {policy};"]
    return "\n".join([*head, *rules, "}", "chain other {", other, "}", "}", ""])


def iptables(*rules, policy="ACCEPT"):
    return "\n".join(["*filter", f":INPUT {policy} [0:0]", *(f"-A INPUT {rule}" for rule in rules), "COMMIT", ""])
