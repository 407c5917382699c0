<pacemaker-result api-version="2.38" request="crm_mon -1 -r -f --output-as=xml">
  <summary>
    <stack type="corosync" pacemakerd-state="running"/>
    <current_dc present="true" version="3.0.0-3.0.0" name="node01" id="1" with_quorum="true" mixed_version="false"/>
    <last_update time="Sun Dec 27 14:07:10 2026" origin="node03"/>
    <last_change time="Sun Dec 27 14:06:50 2026" user="root" client="root" origin="node01"/>
    <nodes_configured number="3"/>
    <resources_configured number="7" disabled="2" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node01" id="1" online="true" standby="true" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="true" resources_running="0" type="member"/>
    <node name="node02" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="false" resources_running="2" type="member"/>
    <node name="node03" id="3" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="false" resources_running="2" type="member"/>
  </nodes>
  <resources>
    <resource id="fence" resource_agent="stonith:fence_halab" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node02" id="2" cached="true"/>
    </resource>
    <group id="g_shop" number_resources="2" maintenance="false" managed="true" disabled="true">
      <resource id="vip" resource_agent="ocf:heartbeat:IPaddr2" role="Stopped" target_role="Stopped" active="false" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
      <resource id="shop" resource_agent="systemd:shop" role="Stopped" target_role="Stopped" active="false" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    </group>
    <resource id="batch" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node03" id="3" cached="true"/>
    </resource>
    <clone id="db-clone" multi_state="true" unique="false" maintenance="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="db" resource_agent="ocf:site:Worker" role="Promoted" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Unpromoted" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node03" id="3" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Stopped" active="false" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    </clone>
  </resources>
  <node_attributes>
    <node name="node02">
      <attribute name="master-db" value="10"/>
    </node>
    <node name="node03">
      <attribute name="master-db" value="5"/>
    </node>
  </node_attributes>
  <node_history>
    <node name="node01">
      <resource_history id="db" orphan="false" migration-threshold="3">
        <operation_history call="31" task="monitor" rc="8" rc_text="Promoted" interval="4000ms" last-rc-change="Sun Dec 27 14:06:17 2026" exec-time="15ms" queue-time="0ms"/>
        <operation_history call="40" task="stop" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:06:48 2026" exec-time="381ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="1">
        <operation_history call="29" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 14:06:16 2026" exec-time="31ms" queue-time="0ms"/>
        <operation_history call="35" task="stop" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:06:43 2026" exec-time="2753ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="fence" orphan="false" migration-threshold="1000000">
        <operation_history call="15" task="monitor" rc="0" rc_text="OK" interval="60000ms" last-rc-change="Sun Dec 27 14:06:13 2026" exec-time="105ms" queue-time="0ms"/>
        <operation_history call="33" task="stop" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:06:40 2026" exec-time="1ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="1000000">
        <operation_history call="27" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 14:06:13 2026" exec-time="94ms" queue-time="0ms"/>
        <operation_history call="37" task="stop" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:06:43 2026" exec-time="153ms" queue-time="1ms"/>
      </resource_history>
    </node>
    <node name="node02">
      <resource_history id="fence" orphan="false" migration-threshold="1000000">
        <operation_history call="6" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:06:40 2026" exec-time="53ms" queue-time="0ms"/>
        <operation_history call="7" task="monitor" rc="0" rc_text="OK" interval="60000ms" last-rc-change="Sun Dec 27 14:06:40 2026" exec-time="51ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="batch" orphan="false" migration-threshold="1000000">
        <operation_history call="21" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 14:06:48 2026" exec-time="34ms" queue-time="0ms"/>
        <operation_history call="31" task="stop" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:06:53 2026" exec-time="325ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="3">
        <operation_history call="28" task="promote" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:06:49 2026" exec-time="115ms" queue-time="1ms"/>
        <operation_history call="29" task="monitor" rc="8" rc_text="Promoted" interval="4000ms" last-rc-change="Sun Dec 27 14:06:49 2026" exec-time="26ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node03">
      <resource_history id="batch" orphan="false" migration-threshold="1000000">
        <operation_history call="39" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:06:53 2026" exec-time="529ms" queue-time="0ms"/>
        <operation_history call="40" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 14:06:54 2026" exec-time="16ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="1">
        <operation_history call="30" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 14:06:46 2026" exec-time="2ms" queue-time="2ms"/>
        <operation_history call="36" task="stop" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:06:52 2026" exec-time="2797ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="3">
        <operation_history call="23" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:06:13 2026" exec-time="628ms" queue-time="0ms"/>
        <operation_history call="34" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 14:06:49 2026" exec-time="36ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="1000000">
        <operation_history call="28" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 14:06:44 2026" exec-time="97ms" queue-time="0ms"/>
        <operation_history call="38" task="stop" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:06:52 2026" exec-time="158ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <fence_history>
    <fence_event action="reboot" target="node02" client="pacemaker-controld.226" origin="node01" status="success" delegate="node01" completed="2026-12-27 14:06:36.125356Z"/>
  </fence_history>
  <status code="0" message="OK"/>
</pacemaker-result>
