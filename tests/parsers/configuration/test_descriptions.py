"""A resource's description is read from each form of the configuration, and is no parameter."""

import pytest

from parsers.configuration import text

CRM = 'primitive web Dummy description="Customer portal" params state=/run/web'
XML = 'xml <primitive id="web" class="ocf" provider="heartbeat" type="Dummy" description="Customer portal"/>'
PCS = """\
Resources:
  Resource: web (class=ocf provider=heartbeat type=Dummy)
    Description: Customer portal
    Attributes: web-instance_attributes
      state=/run/web
"""


@pytest.mark.parametrize("configuration", [CRM, XML, PCS])
def test_the_description_is_read(configuration):
    [web] = text.read(configuration.splitlines(), "file").resources
    assert web.description == "Customer portal"
    assert "description" not in web.parameters
