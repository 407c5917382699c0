<cib validate-with="pacemaker-3.9" epoch="14" num_updates="2" admin_epoch="0" cib-last-written="Mon Dec 28 13:58:34 2026" update-origin="node01" update-client="crmd" update-user="hacluster" crm_feature_set="3.16.1" have-quorum="1" dc-uuid="2">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="true"/>
        <nvpair id="cib-bootstrap-options-dc-deadtime" name="dc-deadtime" value="3s"/>
        <nvpair id="cib-bootstrap-options-have-watchdog" name="have-watchdog" value="false"/>
        <nvpair id="cib-bootstrap-options-dc-version" name="dc-version" value="2.1.5-a3f44794f94"/>
        <nvpair id="cib-bootstrap-options-cluster-infrastructure" name="cluster-infrastructure" value="corosync"/>
        <nvpair id="cib-bootstrap-options-cluster-name" name="cluster-name" value="halab"/>
        <nvpair id="cib-bootstrap-options-last-lrm-refresh" name="last-lrm-refresh" value="1798466313"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node01"/>
      <node id="2" uname="node02">
        <instance_attributes id="num-2-instance_attributes">
          <nvpair id="num-2-instance_attributes-standby" name="standby" value="off"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <primitive id="fence" class="stonith" type="fence_halab">
        <instance_attributes id="fence-parameters">
          <nvpair id="fence-hosts" name="pcmk_host_list" value="node01 node02"/>
          <nvpair id="fence-delay" name="pcmk_delay_max" value="5s"/>
        </instance_attributes>
        <operations>
          <op id="fence-monitor" name="monitor" interval="60s" timeout="60s"/>
        </operations>
        <instance_attributes id="fence-instance_attributes">
          <nvpair id="fence-instance_attributes-pcmk_delay_base" name="pcmk_delay_base" value="5s"/>
        </instance_attributes>
      </primitive>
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
        <nvpair id="rsc-options-threshold" name="migration-threshold" value="1"/>
      </meta_attributes>
    </rsc_defaults>
    <op_defaults>
      <meta_attributes id="op-options">
        <nvpair id="op-options-timeout" name="timeout" value="100s"/>
      </meta_attributes>
    </op_defaults>
  </configuration>
  <status>
    <node_state id="2" uname="node02" in_ccm="true" crmd="online" crm-debug-origin="do_update_resource" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-.feature-set" name="#feature-set" value="3.16.1"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="shop" type="shop" class="systemd">
            <lrm_rsc_op id="shop_last_0" operation_key="shop_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="8:5:0:f01d5314-ff90-48ab-9bd7-dd8e59998154" transition-magic="0:0;8:5:0:f01d5314-ff90-48ab-9bd7-dd8e59998154" exit-reason="" on_node="node02" call-id="26" rc-code="0" op-status="0" interval="0" last-rc-change="1798466290" exec-time="2518" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="shop_monitor_5000" operation_key="shop_monitor_5000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="9:5:0:f01d5314-ff90-48ab-9bd7-dd8e59998154" transition-magic="0:0;9:5:0:f01d5314-ff90-48ab-9bd7-dd8e59998154" exit-reason="" on_node="node02" call-id="27" rc-code="0" op-status="0" interval="5000" last-rc-change="1798466290" exec-time="7" queue-time="0" op-digest="2d296eeac3e5f7d1cfdb1557b8eb3457"/>
          </lrm_resource>
          <lrm_resource id="fence" type="fence_halab" class="stonith">
            <lrm_rsc_op id="fence_last_0" operation_key="fence_start_0" operation="start" crm-debug-origin="build_active_RAs" crm_feature_set="3.16.1" transition-key="3:0:0:f01d5314-ff90-48ab-9bd7-dd8e59998154" transition-magic="0:0;3:0:0:f01d5314-ff90-48ab-9bd7-dd8e59998154" exit-reason="" on_node="node02" call-id="14" rc-code="0" op-status="0" interval="0" last-rc-change="1798465966" exec-time="8" queue-time="0" op-digest="a2372ad633fc60ea7364d3a41511cbe7"/>
            <lrm_rsc_op id="fence_monitor_60000" operation_key="fence_monitor_60000" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.16.1" transition-key="4:0:0:f01d5314-ff90-48ab-9bd7-dd8e59998154" transition-magic="0:0;4:0:0:f01d5314-ff90-48ab-9bd7-dd8e59998154" exit-reason="" on_node="node02" call-id="15" rc-code="0" op-status="0" interval="60000" last-rc-change="1798465966" exec-time="8" queue-time="0" op-digest="f9319f548e265b35fb427d63e8062112"/>
          </lrm_resource>
          <lrm_resource id="vip" type="IPaddr2" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="vip_last_0" operation_key="vip_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="6:5:0:f01d5314-ff90-48ab-9bd7-dd8e59998154" transition-magic="0:0;6:5:0:f01d5314-ff90-48ab-9bd7-dd8e59998154" exit-reason="" on_node="node02" call-id="24" rc-code="0" op-status="0" interval="0" last-rc-change="1798466287" exec-time="412" queue-time="0" op-digest="7b9328d1364e722ee92e429c67727466"/>
            <lrm_rsc_op id="vip_monitor_30000" operation_key="vip_monitor_30000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="7:5:0:f01d5314-ff90-48ab-9bd7-dd8e59998154" transition-magic="0:0;7:5:0:f01d5314-ff90-48ab-9bd7-dd8e59998154" exit-reason="" on_node="node02" call-id="25" rc-code="0" op-status="0" interval="30000" last-rc-change="1798466288" exec-time="274" queue-time="0" op-digest="ff1aa29c8cd3e2e549ddbed34004f426"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="1" uname="node01" in_ccm="true" crmd="online" crm-debug-origin="do_update_resource" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-.feature-set" name="#feature-set" value="3.16.1"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="fence" type="fence_halab" class="stonith">
            <lrm_rsc_op id="fence_last_0" operation_key="fence_monitor_0" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.16.1" transition-key="1:0:7:94fa8e0d-20d1-4fc0-91c6-b63b86b68fed" transition-magic="0:7;1:0:7:94fa8e0d-20d1-4fc0-91c6-b63b86b68fed" exit-reason="" on_node="node01" call-id="8" rc-code="7" op-status="0" interval="0" last-rc-change="1798465972" exec-time="3" queue-time="0" op-digest="a2372ad633fc60ea7364d3a41511cbe7"/>
          </lrm_resource>
          <lrm_resource id="vip" type="IPaddr2" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="vip_last_0" operation_key="vip_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="5:5:0:f01d5314-ff90-48ab-9bd7-dd8e59998154" transition-magic="0:0;5:5:0:f01d5314-ff90-48ab-9bd7-dd8e59998154" exit-reason="" on_node="node01" call-id="21" rc-code="0" op-status="0" interval="0" last-rc-change="1798466287" exec-time="441" queue-time="0" op-digest="7b9328d1364e722ee92e429c67727466"/>
            <lrm_rsc_op id="vip_monitor_30000" operation_key="vip_monitor_30000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="8:2:0:f01d5314-ff90-48ab-9bd7-dd8e59998154" transition-magic="0:0;8:2:0:f01d5314-ff90-48ab-9bd7-dd8e59998154" exit-reason="" on_node="node01" call-id="15" rc-code="0" op-status="0" interval="30000" last-rc-change="1798466067" exec-time="165" queue-time="0" op-digest="ff1aa29c8cd3e2e549ddbed34004f426"/>
          </lrm_resource>
          <lrm_resource id="shop" type="shop" class="systemd">
            <lrm_rsc_op id="shop_last_0" operation_key="shop_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="4:6:7:f01d5314-ff90-48ab-9bd7-dd8e59998154" transition-magic="0:7;4:6:7:f01d5314-ff90-48ab-9bd7-dd8e59998154" exit-reason="" on_node="node01" call-id="26" rc-code="7" op-status="0" interval="0" last-rc-change="1798466315" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
