<configuration>
  <resources>
    <group id="g_shop">
      <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="vip-parameters">
          <nvpair id="vip-ip" name="ip" value="192.168.200.50"/>
          <nvpair id="vip-netmask" name="cidr_netmask" value="24"/>
        </instance_attributes>
        <operations>
          <op id="vip-monitor" name="monitor" interval="30s"/>
        </operations>
      </primitive>
      <primitive id="shop" class="systemd" type="shop">
        <operations>
          <op id="shop-monitor" name="monitor" interval="5s"/>
        </operations>
      </primitive>
    </group>
  </resources>
  <constraints>
    <rsc_location id="l_shop" rsc="g_shop" node="node01" score="50"/>
  </constraints>
  <rsc_defaults>
    <meta_attributes id="rsc-options">
      <nvpair id="rsc-options-stickiness" name="resource-stickiness" value="100"/>
      <nvpair id="rsc-options-threshold" name="migration-threshold" value="3"/>
    </meta_attributes>
  </rsc_defaults>
  <op_defaults>
    <meta_attributes id="op-options">
      <nvpair id="op-options-timeout" name="timeout" value="100s"/>
    </meta_attributes>
  </op_defaults>
</configuration>
