<pacemaker-result api-version="2.38" request="crm_mon -1 -r -f --output-as=xml">
  <summary>
    <stack type="corosync" pacemakerd-state="running"/>
    <current_dc present="true" version="3.0.0-3.0.0" name="node01" id="1" with_quorum="true" mixed_version="false"/>
    <last_update time="Mon Dec 28 13:57:49 2026" origin="node02"/>
    <last_change time="Mon Dec 28 13:56:08 2026" user="hacluster" client="hacluster" origin="node02"/>
    <nodes_configured number="2"/>
    <resources_configured number="6" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node01" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="true" resources_running="3" type="member"/>
    <node name="node02" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="false" resources_running="3" type="member"/>
  </nodes>
  <resources>
    <resource id="fence" resource_agent="stonith:fence_halab" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node01" id="1" cached="true"/>
    </resource>
    <group id="g_shop" number_resources="2" maintenance="false" managed="true" disabled="false">
      <resource id="vip" resource_agent="ocf:heartbeat:IPaddr2" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
      <resource id="shop" resource_agent="systemd:shop" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
    </group>
    <resource id="batch" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node01" id="1" cached="true"/>
    </resource>
    <clone id="db-clone" multi_state="true" unique="false" maintenance="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="db" resource_agent="ocf:site:Worker" role="Promoted" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Unpromoted" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
    </clone>
  </resources>
  <node_attributes>
    <node name="node01">
      <attribute name="master-db" value="10"/>
    </node>
    <node name="node02">
      <attribute name="master-db" value="5"/>
    </node>
  </node_attributes>
  <node_history>
    <node name="node01">
      <resource_history id="db" orphan="false" migration-threshold="1">
        <operation_history call="30" task="promote" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 13:53:34 2026" exec-time="146ms" queue-time="0ms"/>
        <operation_history call="31" task="monitor" rc="8" rc_text="Promoted" interval="4000ms" last-rc-change="Mon Dec 28 13:53:37 2026" exec-time="54ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="batch" orphan="false" migration-threshold="1000000">
        <operation_history call="60" task="start" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 13:56:16 2026" exec-time="535ms" queue-time="0ms"/>
        <operation_history call="61" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Mon Dec 28 13:56:16 2026" exec-time="34ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="2">
        <operation_history call="65" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Mon Dec 28 13:57:20 2026" exec-time="7ms" queue-time="0ms"/>
        <operation_history call="67" task="stop" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 13:57:25 2026" exec-time="3015ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="fence" orphan="false" migration-threshold="1000000">
        <operation_history call="12" task="start" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 13:53:32 2026" exec-time="144ms" queue-time="0ms"/>
        <operation_history call="13" task="monitor" rc="0" rc_text="OK" interval="60000ms" last-rc-change="Mon Dec 28 13:53:32 2026" exec-time="160ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="1">
        <operation_history call="63" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Mon Dec 28 13:57:16 2026" exec-time="637ms" queue-time="0ms"/>
        <operation_history call="69" task="stop" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 13:57:25 2026" exec-time="249ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node02">
      <resource_history id="vip" orphan="false" migration-threshold="1">
        <operation_history call="14" task="start" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 13:57:26 2026" exec-time="399ms" queue-time="0ms"/>
        <operation_history call="15" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Mon Dec 28 13:57:26 2026" exec-time="215ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="2">
        <operation_history call="16" task="start" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 13:57:29 2026" exec-time="3003ms" queue-time="0ms"/>
        <operation_history call="17" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Mon Dec 28 13:57:29 2026" exec-time="4ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="1">
        <operation_history call="27" task="start" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 13:57:30 2026" exec-time="559ms" queue-time="0ms"/>
        <operation_history call="28" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Mon Dec 28 13:57:30 2026" exec-time="50ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <fence_history>
    <fence_event action="reboot" target="node02" client="pacemaker-controld.230" origin="node01" status="success" delegate="node01" completed="2026-12-28 13:57:16.009756Z"/>
    <fence_event action="reboot" target="node02" client="pacemaker-controld.230" origin="node01" status="success" delegate="node01" completed="2026-12-28 13:54:51.709763Z"/>
  </fence_history>
  <status code="0" message="OK"/>
</pacemaker-result>
