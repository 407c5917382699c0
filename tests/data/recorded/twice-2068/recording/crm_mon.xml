<pacemaker-result api-version="2.38" request="crm_mon -1 -r -f --output-as=xml">
  <summary>
    <stack type="corosync" pacemakerd-state="running"/>
    <current_dc present="true" version="3.0.0-3.0.0" name="node01" id="1" with_quorum="true" mixed_version="false"/>
    <last_update time="Mon Dec 28 08:37:37 2026" origin="node01"/>
    <last_change time="Mon Dec 28 08:36:01 2026" user="root" client="root" origin="node01"/>
    <nodes_configured number="3"/>
    <resources_configured number="7" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node01" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="true" resources_running="2" type="member"/>
    <node name="node02" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="false" resources_running="1" type="member"/>
    <node name="node03" id="3" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="false" resources_running="4" type="member"/>
  </nodes>
  <resources>
    <resource id="fence" resource_agent="stonith:fence_halab" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node01" id="1" cached="true"/>
    </resource>
    <group id="g_shop" number_resources="2" maintenance="false" managed="true" disabled="false">
      <resource id="vip" resource_agent="ocf:heartbeat:IPaddr2" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node03" id="3" cached="true"/>
      </resource>
      <resource id="shop" resource_agent="systemd:shop" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node03" id="3" cached="true"/>
      </resource>
    </group>
    <resource id="batch" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node03" id="3" cached="true"/>
    </resource>
    <clone id="db-clone" multi_state="false" unique="false" maintenance="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="db" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node03" id="3" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
    </clone>
  </resources>
  <node_history>
    <node name="node03">
      <resource_history id="batch" orphan="false" migration-threshold="1">
        <operation_history call="23" task="start" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 08:36:03 2026" exec-time="688ms" queue-time="0ms"/>
        <operation_history call="25" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Mon Dec 28 08:36:04 2026" exec-time="125ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="1000000">
        <operation_history call="29" task="start" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 08:36:36 2026" exec-time="3479ms" queue-time="0ms"/>
        <operation_history call="30" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Mon Dec 28 08:36:36 2026" exec-time="4ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="1000000">
        <operation_history call="24" task="start" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 08:36:03 2026" exec-time="842ms" queue-time="0ms"/>
        <operation_history call="26" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Mon Dec 28 08:36:04 2026" exec-time="130ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="2">
        <operation_history call="27" task="start" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 08:36:30 2026" exec-time="1617ms" queue-time="0ms"/>
        <operation_history call="28" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Mon Dec 28 08:36:31 2026" exec-time="934ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node02">
      <resource_history id="db" orphan="false" migration-threshold="1000000">
        <operation_history call="23" task="start" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 08:37:01 2026" exec-time="539ms" queue-time="0ms"/>
        <operation_history call="24" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Mon Dec 28 08:37:02 2026" exec-time="83ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node01">
      <resource_history id="db" orphan="false" migration-threshold="1000000">
        <operation_history call="27" task="start" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 08:36:03 2026" exec-time="633ms" queue-time="0ms"/>
        <operation_history call="28" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Mon Dec 28 08:36:04 2026" exec-time="90ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="fence" orphan="false" migration-threshold="1000000">
        <operation_history call="12" task="start" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 08:36:01 2026" exec-time="294ms" queue-time="0ms"/>
        <operation_history call="13" task="monitor" rc="0" rc_text="OK" interval="60000ms" last-rc-change="Mon Dec 28 08:36:02 2026" exec-time="301ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <fence_history>
    <fence_event action="reboot" target="node02" client="pacemaker-controld.227" origin="node01" status="success" delegate="node01" completed="2026-12-28 08:36:54.138544Z"/>
    <fence_event action="reboot" target="node02" client="pacemaker-controld.227" origin="node01" status="success" delegate="node01" completed="2026-12-28 08:36:30.006545Z"/>
  </fence_history>
  <status code="0" message="OK"/>
</pacemaker-result>
