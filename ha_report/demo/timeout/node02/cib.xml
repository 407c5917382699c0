<cib validate-with="pacemaker-3.9" epoch="9" num_updates="13" admin_epoch="0" cib-last-written="Tue Dec 29 12:25:21 2026" update-origin="node01" update-client="crmd" update-user="hacluster" crm_feature_set="3.16.1" have-quorum="1" dc-uuid="2">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="true"/>
        <nvpair id="cib-bootstrap-options-dc-deadtime" name="dc-deadtime" value="3s"/>
        <nvpair id="cib-bootstrap-options-have-watchdog" name="have-watchdog" value="false"/>
        <nvpair id="cib-bootstrap-options-dc-version" name="dc-version" value="2.1.5-a3f44794f94"/>
        <nvpair id="cib-bootstrap-options-cluster-infrastructure" name="cluster-infrastructure" value="corosync"/>
        <nvpair id="cib-bootstrap-options-cluster-name" name="cluster-name" value="halab"/>
        <nvpair id="cib-bootstrap-options-last-lrm-refresh" name="last-lrm-refresh" value="1798547121"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node01"/>
      <node id="2" uname="node02"/>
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
      </primitive>
      <group id="g_web">
        <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="vip-parameters">
            <nvpair id="vip-ip" name="ip" value="192.168.200.50"/>
            <nvpair id="vip-cidr_netmask" name="cidr_netmask" value="24"/>
          </instance_attributes>
          <operations>
            <op id="vip-monitor" name="monitor" interval="60s" timeout="100s"/>
            <op id="vip-start" name="start" interval="0" timeout="100s"/>
            <op id="vip-stop" name="stop" interval="0" timeout="100s"/>
          </operations>
        </primitive>
        <primitive id="web" class="ocf" provider="heartbeat" type="apache">
          <instance_attributes id="web-parameters">
            <nvpair id="web-configfile" name="configfile" value="/etc/apache2/apache2.conf"/>
            <nvpair id="web-statusurl" name="statusurl" value="http://www.shop.test/server-status"/>
          </instance_attributes>
          <operations>
            <op id="web-monitor" name="monitor" interval="15s" timeout="20s"/>
            <op id="web-start" name="start" interval="0" timeout="60s"/>
            <op id="web-stop" name="stop" interval="0" timeout="60s"/>
          </operations>
        </primitive>
      </group>
      <primitive id="db" class="ocf" provider="heartbeat" type="pgsql">
        <instance_attributes id="db-parameters">
          <nvpair id="db-pgctl" name="pgctl" value="/usr/lib/postgresql/15/bin/pg_ctl"/>
          <nvpair id="db-psql" name="psql" value="/usr/lib/postgresql/15/bin/psql"/>
          <nvpair id="db-pgdata" name="pgdata" value="/srv/pg"/>
          <nvpair id="db-pgdb" name="pgdb" value="postgres"/>
          <nvpair id="db-logfile" name="logfile" value="/var/log/postgresql/db.log"/>
          <nvpair id="db-monitor_sql" name="monitor_sql" value="select count(*) from orders"/>
        </instance_attributes>
        <operations>
          <op id="db-monitor" name="monitor" interval="15s" timeout="20s"/>
          <op id="db-start" name="start" interval="0" timeout="60s"/>
          <op id="db-stop" name="stop" interval="0" timeout="60s"/>
        </operations>
      </primitive>
      <primitive id="ledger" class="ocf" provider="site" type="ledger">
        <operations>
          <op id="ledger-monitor" name="monitor" interval="15s" timeout="20s"/>
          <op id="ledger-start" name="start" interval="0" timeout="60s"/>
          <op id="ledger-stop" name="stop" interval="0" timeout="60s"/>
        </operations>
      </primitive>
      <primitive id="route" class="ocf" provider="site" type="route">
        <operations>
          <op id="route-monitor" name="monitor" interval="15s" timeout="20s"/>
          <op id="route-start" name="start" interval="0" timeout="60s"/>
          <op id="route-stop" name="stop" interval="0" timeout="60s"/>
        </operations>
      </primitive>
      <primitive id="portal" class="systemd" type="portal">
        <operations>
          <op id="portal-monitor" name="monitor" interval="60s" timeout="30s"/>
          <op id="portal-start" name="start" interval="0" timeout="30s"/>
          <op id="portal-stop" name="stop" interval="0" timeout="100s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="g_web-on-node01" rsc="g_web" node="node01" score="50"/>
      <rsc_location id="db-on-node01" rsc="db" node="node01" score="50"/>
      <rsc_location id="ledger-on-node01" rsc="ledger" node="node01" score="50"/>
      <rsc_location id="route-on-node01" rsc="route" node="node01" score="50"/>
      <rsc_location id="portal-on-node01" rsc="portal" node="node01" score="50"/>
    </constraints>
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
          <lrm_resource id="fence" type="fence_halab" class="stonith">
            <lrm_rsc_op id="fence_last_0" operation_key="fence_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="2:0:7:17995df8-1a3c-4d14-8ce0-58e94394ae86" transition-magic="0:7;2:0:7:17995df8-1a3c-4d14-8ce0-58e94394ae86" exit-reason="" on_node="node02" call-id="5" rc-code="7" op-status="0" interval="0" last-rc-change="1798547026" exec-time="1" queue-time="0" op-digest="c81e3c2d63dd0b4bd1adf0eee9a78875"/>
          </lrm_resource>
          <lrm_resource id="vip" type="IPaddr2" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="vip_last_0" operation_key="vip_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="8:1:7:17995df8-1a3c-4d14-8ce0-58e94394ae86" transition-magic="0:7;8:1:7:17995df8-1a3c-4d14-8ce0-58e94394ae86" exit-reason="" on_node="node02" call-id="12" rc-code="7" op-status="0" interval="0" last-rc-change="1798547035" exec-time="272" queue-time="0" op-digest="7b9328d1364e722ee92e429c67727466"/>
          </lrm_resource>
          <lrm_resource id="web" type="apache" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="web_last_0" operation_key="web_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="9:1:7:17995df8-1a3c-4d14-8ce0-58e94394ae86" transition-magic="0:7;9:1:7:17995df8-1a3c-4d14-8ce0-58e94394ae86" exit-reason="" on_node="node02" call-id="13" rc-code="7" op-status="0" interval="0" last-rc-change="1798547036" exec-time="251" queue-time="0" op-digest="793fdbe0ea6ae313beea7222e38b97cc"/>
          </lrm_resource>
          <lrm_resource id="ledger" type="ledger" class="ocf" provider="site">
            <lrm_rsc_op id="ledger_last_0" operation_key="ledger_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="11:1:7:17995df8-1a3c-4d14-8ce0-58e94394ae86" transition-magic="0:7;11:1:7:17995df8-1a3c-4d14-8ce0-58e94394ae86" exit-reason="" on_node="node02" call-id="20" rc-code="7" op-status="0" interval="0" last-rc-change="1798547036" exec-time="33" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="route" type="route" class="ocf" provider="site">
            <lrm_rsc_op id="route_last_0" operation_key="route_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="12:1:7:17995df8-1a3c-4d14-8ce0-58e94394ae86" transition-magic="0:7;12:1:7:17995df8-1a3c-4d14-8ce0-58e94394ae86" exit-reason="" on_node="node02" call-id="24" rc-code="7" op-status="0" interval="0" last-rc-change="1798547036" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="db" type="pgsql" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="db_last_0" operation_key="db_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:1:7:17995df8-1a3c-4d14-8ce0-58e94394ae86" transition-magic="0:7;10:1:7:17995df8-1a3c-4d14-8ce0-58e94394ae86" exit-reason="" on_node="node02" call-id="25" rc-code="7" op-status="0" interval="0" last-rc-change="1798547036" exec-time="339" queue-time="0" op-digest="5480bea2b31841b7680d0515e4e6e5b0"/>
          </lrm_resource>
          <lrm_resource id="portal" type="portal" class="systemd">
            <lrm_rsc_op id="portal_last_0" operation_key="portal_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="13:1:7:17995df8-1a3c-4d14-8ce0-58e94394ae86" transition-magic="0:7;13:1:7:17995df8-1a3c-4d14-8ce0-58e94394ae86" exit-reason="" on_node="node02" call-id="29" rc-code="7" op-status="0" interval="0" last-rc-change="1798547036" exec-time="50" queue-time="3" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="1" uname="node01" in_ccm="true" crmd="online" crm-debug-origin="do_update_resource" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-.feature-set" name="#feature-set" value="3.16.1"/>
          <nvpair id="status-1-last-failure-ledger.monitor_15000" name="last-failure-ledger#monitor_15000" value="1798547193"/>
          <nvpair id="status-1-fail-count-ledger.monitor_15000" name="fail-count-ledger#monitor_15000" value="1"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="fence" type="fence_halab" class="stonith">
            <lrm_rsc_op id="fence_last_0" operation_key="fence_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="3:0:0:17995df8-1a3c-4d14-8ce0-58e94394ae86" transition-magic="0:0;3:0:0:17995df8-1a3c-4d14-8ce0-58e94394ae86" exit-reason="" on_node="node01" call-id="6" rc-code="0" op-status="0" interval="0" last-rc-change="1798547026" exec-time="20" queue-time="0" op-digest="c81e3c2d63dd0b4bd1adf0eee9a78875"/>
            <lrm_rsc_op id="fence_monitor_60000" operation_key="fence_monitor_60000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="4:0:0:17995df8-1a3c-4d14-8ce0-58e94394ae86" transition-magic="0:0;4:0:0:17995df8-1a3c-4d14-8ce0-58e94394ae86" exit-reason="" on_node="node01" call-id="7" rc-code="0" op-status="0" interval="60000" last-rc-change="1798547026" exec-time="17" queue-time="0" op-digest="b523f4c9a99d04a28e620dfc264f86fe"/>
          </lrm_resource>
          <lrm_resource id="vip" type="IPaddr2" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="vip_last_0" operation_key="vip_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="16:1:0:17995df8-1a3c-4d14-8ce0-58e94394ae86" transition-magic="0:0;16:1:0:17995df8-1a3c-4d14-8ce0-58e94394ae86" exit-reason="" on_node="node01" call-id="16" rc-code="0" op-status="0" interval="0" last-rc-change="1798547036" exec-time="418" queue-time="0" op-digest="7b9328d1364e722ee92e429c67727466"/>
            <lrm_rsc_op id="vip_monitor_60000" operation_key="vip_monitor_60000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="17:1:0:17995df8-1a3c-4d14-8ce0-58e94394ae86" transition-magic="0:0;17:1:0:17995df8-1a3c-4d14-8ce0-58e94394ae86" exit-reason="" on_node="node01" call-id="21" rc-code="0" op-status="0" interval="60000" last-rc-change="1798547036" exec-time="290" queue-time="8" op-digest="ff1aa29c8cd3e2e549ddbed34004f426"/>
          </lrm_resource>
          <lrm_resource id="db" type="pgsql" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="db_last_0" operation_key="db_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="24:1:0:17995df8-1a3c-4d14-8ce0-58e94394ae86" transition-magic="0:0;24:1:0:17995df8-1a3c-4d14-8ce0-58e94394ae86" exit-reason="" on_node="node01" call-id="23" rc-code="0" op-status="0" interval="0" last-rc-change="1798547037" exec-time="1221" queue-time="1" op-digest="5480bea2b31841b7680d0515e4e6e5b0"/>
            <lrm_rsc_op id="db_monitor_15000" operation_key="db_monitor_15000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="25:1:0:17995df8-1a3c-4d14-8ce0-58e94394ae86" transition-magic="0:0;25:1:0:17995df8-1a3c-4d14-8ce0-58e94394ae86" exit-reason="" on_node="node01" call-id="34" rc-code="0" op-status="0" interval="15000" last-rc-change="1798547038" exec-time="788" queue-time="0" op-digest="96c3b3fd8e06897ac0a3202ab6880b77"/>
          </lrm_resource>
          <lrm_resource id="ledger" type="ledger" class="ocf" provider="site">
            <lrm_rsc_op id="ledger_last_0" operation_key="ledger_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="21:8:0:17995df8-1a3c-4d14-8ce0-58e94394ae86" transition-magic="0:0;21:8:0:17995df8-1a3c-4d14-8ce0-58e94394ae86" exit-reason="" on_node="node01" call-id="57" rc-code="0" op-status="0" interval="0" last-rc-change="1798547193" exec-time="19" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="ledger_monitor_15000" operation_key="ledger_monitor_15000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="4:8:0:17995df8-1a3c-4d14-8ce0-58e94394ae86" transition-magic="0:0;4:8:0:17995df8-1a3c-4d14-8ce0-58e94394ae86" exit-reason="" on_node="node01" call-id="58" rc-code="0" op-status="0" interval="15000" last-rc-change="1798547193" exec-time="770" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
            <lrm_rsc_op id="ledger_last_failure_0" operation_key="ledger_monitor_15000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="27:1:0:17995df8-1a3c-4d14-8ce0-58e94394ae86" transition-magic="2:1;27:1:0:17995df8-1a3c-4d14-8ce0-58e94394ae86" exit-reason="Resource agent did not complete within 20s" on_node="node01" call-id="30" rc-code="1" op-status="2" interval="15000" last-rc-change="1798547193" exec-time="0" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="route" type="route" class="ocf" provider="site">
            <lrm_rsc_op id="route_last_0" operation_key="route_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="28:1:0:17995df8-1a3c-4d14-8ce0-58e94394ae86" transition-magic="0:0;28:1:0:17995df8-1a3c-4d14-8ce0-58e94394ae86" exit-reason="" on_node="node01" call-id="36" rc-code="0" op-status="0" interval="0" last-rc-change="1798547038" exec-time="38" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="route_monitor_15000" operation_key="route_monitor_15000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="29:1:0:17995df8-1a3c-4d14-8ce0-58e94394ae86" transition-magic="0:0;29:1:0:17995df8-1a3c-4d14-8ce0-58e94394ae86" exit-reason="" on_node="node01" call-id="37" rc-code="0" op-status="0" interval="15000" last-rc-change="1798547038" exec-time="70" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="portal" type="portal" class="systemd">
            <lrm_rsc_op id="portal_last_0" operation_key="portal_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="30:1:0:17995df8-1a3c-4d14-8ce0-58e94394ae86" transition-magic="0:0;30:1:0:17995df8-1a3c-4d14-8ce0-58e94394ae86" exit-reason="" on_node="node01" call-id="42" rc-code="0" op-status="0" interval="0" last-rc-change="1798547041" exec-time="2437" queue-time="1" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="portal_monitor_60000" operation_key="portal_monitor_60000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="31:1:0:17995df8-1a3c-4d14-8ce0-58e94394ae86" transition-magic="0:0;31:1:0:17995df8-1a3c-4d14-8ce0-58e94394ae86" exit-reason="" on_node="node01" call-id="43" rc-code="0" op-status="0" interval="60000" last-rc-change="1798547041" exec-time="1" queue-time="0" op-digest="02a5bcf940fc8d3239701acb11438d6a"/>
          </lrm_resource>
          <lrm_resource id="web" type="apache" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="web_last_0" operation_key="web_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="7:6:7:17995df8-1a3c-4d14-8ce0-58e94394ae86" transition-magic="0:0;7:6:7:17995df8-1a3c-4d14-8ce0-58e94394ae86" exit-reason="" on_node="node01" call-id="53" rc-code="0" op-status="0" interval="0" last-rc-change="1798547122" exec-time="176" queue-time="0" op-digest="793fdbe0ea6ae313beea7222e38b97cc"/>
            <lrm_rsc_op id="web_last_failure_0" operation_key="web_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="7:6:7:17995df8-1a3c-4d14-8ce0-58e94394ae86" transition-magic="0:0;7:6:7:17995df8-1a3c-4d14-8ce0-58e94394ae86" exit-reason="" on_node="node01" call-id="53" rc-code="0" op-status="0" interval="0" last-rc-change="1798547122" exec-time="176" queue-time="0" op-digest="793fdbe0ea6ae313beea7222e38b97cc"/>
            <lrm_rsc_op id="web_monitor_15000" operation_key="web_monitor_15000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="13:7:0:17995df8-1a3c-4d14-8ce0-58e94394ae86" transition-magic="0:0;13:7:0:17995df8-1a3c-4d14-8ce0-58e94394ae86" exit-reason="" on_node="node01" call-id="54" rc-code="0" op-status="0" interval="15000" last-rc-change="1798547122" exec-time="152" queue-time="0" op-digest="88fd841871388103a0457f76107288b3"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
