<pacemaker-result api-version="2.25" request="crm_mon -1 -r -f --output-as=xml">
  <pacemakerd sys_from="pacemakerd" state="running" last_updated="2026-12-27 14:13:44Z"/>
  <summary>
    <stack type="corosync"/>
    <current_dc present="true" version="2.1.5-a3f44794f94" name="node02" id="2" with_quorum="true" mixed_version="false"/>
    <last_update time="Sun Dec 27 14:13:45 2026"/>
    <last_change time="Sun Dec 27 14:12:08 2026" user="root" client="cibadmin" origin="node01"/>
    <nodes_configured number="3"/>
    <resources_configured number="7" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node01" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="false" resources_running="1" type="member"/>
    <node name="node02" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="true" resources_running="4" type="member"/>
    <node name="node03" id="3" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="false" resources_running="2" type="member"/>
  </nodes>
  <resources>
    <resource id="fence" resource_agent="stonith:fence_halab" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node02" id="2" cached="true"/>
    </resource>
    <group id="g_shop" number_resources="2" managed="true" disabled="false">
      <resource id="vip" resource_agent="ocf:heartbeat:IPaddr2" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
      <resource id="shop" resource_agent="systemd:shop" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
    </group>
    <resource id="batch" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node03" id="3" cached="true"/>
    </resource>
    <clone id="db-clone" multi_state="true" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="db" resource_agent="ocf:site:Worker" role="Unpromoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Promoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node03" id="3" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Unpromoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
    </clone>
  </resources>
  <node_attributes>
    <node name="node01">
      <attribute name="master-db" value="5"/>
    </node>
    <node name="node02">
      <attribute name="master-db" value="5"/>
    </node>
    <node name="node03">
      <attribute name="master-db" value="10"/>
    </node>
  </node_attributes>
  <node_history>
    <node name="node01">
      <resource_history id="db" orphan="false" migration-threshold="1">
        <operation_history call="23" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:13:18 2026" exec-time="668ms" queue-time="0ms"/>
        <operation_history call="24" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:13:19 2026" exec-time="47ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node03">
      <resource_history id="batch" orphan="false" migration-threshold="2">
        <operation_history call="36" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:13:14 2026" exec-time="602ms" queue-time="0ms"/>
        <operation_history call="37" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:13:15 2026" exec-time="28ms" queue-time="2ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="2" fail-count="1000000" last-failure="Sun Dec 27 14:12:51 2026">
        <operation_history call="32" task="start" rc="1" rc_text="error" last-rc-change="Sun Dec 27 14:12:50 2026" exec-time="3329ms" queue-time="0ms"/>
        <operation_history call="33" task="stop" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:12:54 2026" exec-time="2851ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="1">
        <operation_history call="38" task="promote" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:13:15 2026" exec-time="179ms" queue-time="0ms"/>
        <operation_history call="39" task="monitor" rc="8" rc_text="promoted" interval="4000ms" last-rc-change="Sun Dec 27 14:13:15 2026" exec-time="60ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="2">
        <operation_history call="25" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:12:12 2026" exec-time="653ms" queue-time="0ms"/>
        <operation_history call="35" task="stop" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:13:06 2026" exec-time="400ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node02">
      <resource_history id="batch" orphan="false" migration-threshold="2" fail-count="1000000" last-failure="Sun Dec 27 14:12:23 2026">
        <operation_history call="29" task="start" rc="1" rc_text="error" last-rc-change="Sun Dec 27 14:12:22 2026" exec-time="70ms" queue-time="0ms"/>
        <operation_history call="30" task="stop" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:12:23 2026" exec-time="356ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="2">
        <operation_history call="35" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:13:14 2026" exec-time="2927ms" queue-time="0ms"/>
        <operation_history call="36" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:13:14 2026" exec-time="4ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="fence" orphan="false" migration-threshold="1000000">
        <operation_history call="31" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:12:42 2026" exec-time="77ms" queue-time="0ms"/>
        <operation_history call="32" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Sun Dec 27 14:12:42 2026" exec-time="273ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="1">
        <operation_history call="24" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:12:11 2026" exec-time="791ms" queue-time="0ms"/>
        <operation_history call="26" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:12:12 2026" exec-time="76ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="2">
        <operation_history call="33" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:13:10 2026" exec-time="758ms" queue-time="0ms"/>
        <operation_history call="34" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:13:11 2026" exec-time="406ms" queue-time="10ms"/>
      </resource_history>
    </node>
  </node_history>
  <failures>
    <failure op_key="shop_start_0" node="node03" exitstatus="error" exitreason="failed" exitcode="1" call="32" status="complete" last-rc-change="2026-12-27 14:12:50Z" queued="0" exec="3329" interval="0" task="start"/>
    <failure op_key="batch_start_0" node="node02" exitstatus="error" exitreason="cannot open the spool directory" exitcode="1" call="29" status="complete" last-rc-change="2026-12-27 14:12:22Z" queued="0" exec="70" interval="0" task="start"/>
  </failures>
  <fence_history>
    <fence_event action="reboot" target="node01" client="pacemaker-controld.180" origin="node02" status="success" delegate="node02" completed="2026-12-27 14:13:10Z"/>
    <fence_event action="reboot" target="node01" client="pacemaker-controld.180" origin="node02" status="success" delegate="node02" completed="2026-12-27 14:12:47Z"/>
  </fence_history>
  <status code="0" message="OK"/>
</pacemaker-result>
