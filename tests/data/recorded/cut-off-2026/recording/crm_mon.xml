<pacemaker-result api-version="2.25" request="crm_mon -1 -r -f --output-as=xml">
  <pacemakerd sys_from="pacemakerd" state="running" last_updated="2026-12-28 04:31:23Z"/>
  <summary>
    <stack type="corosync"/>
    <current_dc present="true" version="2.1.5-a3f44794f94" name="node01" id="1" with_quorum="true" mixed_version="false"/>
    <last_update time="Mon Dec 28 04:31:23 2026"/>
    <last_change time="Mon Dec 28 04:28:20 2026" user="root" client="cibadmin" origin="node01"/>
    <nodes_configured number="4"/>
    <resources_configured number="9" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node01" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="true" resources_running="2" type="member"/>
    <node name="node02" id="2" online="false" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="true" health="green" shutdown="false" expected_up="true" is_dc="false" resources_running="1" type="member"/>
    <node name="node03" id="3" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="false" resources_running="1" type="member"/>
    <node name="remote01" id="remote01" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" shutdown="false" expected_up="false" is_dc="false" resources_running="2" type="remote"/>
  </nodes>
  <resources>
    <resource id="fence" resource_agent="stonith:fence_halab" role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    <group id="g_shop" number_resources="2" managed="true" disabled="false">
      <resource id="vip" resource_agent="ocf:heartbeat:IPaddr2" role="Starting" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="false"/>
      </resource>
      <resource id="shop" resource_agent="systemd:shop" role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    </group>
    <resource id="batch" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="remote01" id="remote01" cached="true"/>
    </resource>
    <clone id="db-clone" multi_state="true" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="db" resource_agent="ocf:site:Worker" role="Unpromoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node03" id="3" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Unpromoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Unpromoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="remote01" id="remote01" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    </clone>
    <resource id="remote01" resource_agent="ocf:pacemaker:remote" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node01" id="1" cached="true"/>
    </resource>
  </resources>
  <node_attributes>
    <node name="node01">
      <attribute name="master-db" value="5"/>
    </node>
    <node name="node03">
      <attribute name="master-db" value="5"/>
    </node>
    <node name="remote01">
      <attribute name="master-db" value="5"/>
    </node>
  </node_attributes>
  <node_history>
    <node name="node03">
      <resource_history id="fence" orphan="false" migration-threshold="1000000" fail-count="1000000" last-failure="Mon Dec 28 04:29:37 2026">
        <operation_history call="27" task="start" rc="1" rc_text="error" last-rc-change="Mon Dec 28 04:29:34 2026" exec-time="3562ms" queue-time="0ms"/>
        <operation_history call="28" task="stop" rc="0" rc_text="ok" last-rc-change="Mon Dec 28 04:29:37 2026" exec-time="16ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="2">
        <operation_history call="24" task="start" rc="0" rc_text="ok" last-rc-change="Mon Dec 28 04:28:28 2026" exec-time="1215ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node01">
      <resource_history id="remote01" orphan="false" migration-threshold="1000000">
        <operation_history call="2" task="start" rc="0" rc_text="ok" last-rc-change="Mon Dec 28 04:28:24 2026" exec-time="0ms" queue-time="0ms"/>
        <operation_history call="3" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Mon Dec 28 04:28:32 2026" exec-time="0ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="2">
        <operation_history call="34" task="start" rc="0" rc_text="ok" last-rc-change="Mon Dec 28 04:28:32 2026" exec-time="974ms" queue-time="0ms"/>
        <operation_history call="35" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Mon Dec 28 04:28:34 2026" exec-time="92ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="1000000" fail-count="1000000" last-failure="Mon Dec 28 04:28:58 2026">
        <operation_history call="38" task="start" rc="1" rc_text="error" last-rc-change="Mon Dec 28 04:28:49 2026" exec-time="3326ms" queue-time="0ms"/>
        <operation_history call="39" task="stop" rc="0" rc_text="ok" last-rc-change="Mon Dec 28 04:29:04 2026" exec-time="4506ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="fence" orphan="false" migration-threshold="1000000" fail-count="1000000" last-failure="Mon Dec 28 04:29:33 2026">
        <operation_history call="15" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Mon Dec 28 04:28:23 2026" exec-time="429ms" queue-time="0ms"/>
        <operation_history call="44" task="start" rc="1" rc_text="error" last-rc-change="Mon Dec 28 04:29:30 2026" exec-time="3607ms" queue-time="0ms"/>
        <operation_history call="45" task="stop" rc="0" rc_text="ok" last-rc-change="Mon Dec 28 04:29:33 2026" exec-time="1ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="3">
        <operation_history call="41" task="stop" rc="0" rc_text="ok" last-rc-change="Mon Dec 28 04:29:04 2026" exec-time="1637ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="remote01">
      <resource_history id="batch" orphan="false" migration-threshold="1">
        <operation_history call="14" task="start" rc="0" rc_text="ok" last-rc-change="Mon Dec 28 04:28:26 2026" exec-time="708ms" queue-time="0ms"/>
        <operation_history call="15" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Mon Dec 28 04:28:27 2026" exec-time="91ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="2">
        <operation_history call="21" task="start" rc="0" rc_text="ok" last-rc-change="Mon Dec 28 04:28:29 2026" exec-time="1472ms" queue-time="0ms"/>
        <operation_history call="29" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Mon Dec 28 04:28:32 2026" exec-time="106ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <failures>
    <failure op_key="fence_start_0" node="node03" exitstatus="error" exitreason="" exitcode="1" call="27" status="complete" last-rc-change="2026-12-28 04:29:34Z" queued="0" exec="3562" interval="0" task="start"/>
    <failure op_key="shop_start_0" node="node01" exitstatus="error" exitreason="failed" exitcode="1" call="38" status="complete" last-rc-change="2026-12-28 04:28:49Z" queued="0" exec="3326" interval="0" task="start"/>
    <failure op_key="fence_start_0" node="node01" exitstatus="error" exitreason="" exitcode="1" call="44" status="complete" last-rc-change="2026-12-28 04:29:30Z" queued="0" exec="3607" interval="0" task="start"/>
  </failures>
  <fence_history>
    <fence_event action="reboot" target="node02" client="pacemaker-controld.193" origin="node01" status="failed" delegate="node01" completed="2026-12-28 04:29:47Z"/>
    <fence_event action="reboot" target="node02" client="pacemaker-controld.193" origin="node01" status="failed" exit-reason="Fencing did not complete within a total timeout based on the configured timeout and retries for any devices attempted" delegate="node01" completed="2026-12-28 04:29:17Z"/>
  </fence_history>
  <status code="0" message="OK"/>
</pacemaker-result>
