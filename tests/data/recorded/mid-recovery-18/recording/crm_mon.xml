<pacemaker-result api-version="2.25" request="crm_mon -1 -r -f --output-as=xml">
  <pacemakerd sys_from="pacemakerd" state="running" last_updated="2026-12-27 14:14:24Z"/>
  <summary>
    <stack type="corosync"/>
    <current_dc present="true" version="2.1.5-a3f44794f94" name="node01" id="1" with_quorum="true" mixed_version="false"/>
    <last_update time="Sun Dec 27 14:14:25 2026"/>
    <last_change time="Sun Dec 27 14:13:46 2026" user="hacluster" client="crmd" origin="node01"/>
    <nodes_configured number="3"/>
    <resources_configured number="7" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node01" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="true" resources_running="3" type="member"/>
    <node name="node02" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="false" resources_running="1" type="member"/>
    <node name="node03" id="3" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="false" resources_running="2" type="member"/>
  </nodes>
  <resources>
    <resource id="fence" resource_agent="stonith:fence_halab" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node01" id="1" cached="true"/>
    </resource>
    <group id="g_shop" number_resources="2" managed="true" disabled="false">
      <resource id="vip" resource_agent="ocf:heartbeat:IPaddr2" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
      <resource id="shop" resource_agent="systemd:shop" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
    </group>
    <resource id="batch" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node03" id="3" cached="true"/>
    </resource>
    <clone id="db-clone" multi_state="false" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="db" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node03" id="3" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    </clone>
  </resources>
  <node_history>
    <node name="node01">
      <resource_history id="db" orphan="false" migration-threshold="3" fail-count="3" last-failure="Sun Dec 27 14:13:55 2026">
        <operation_history call="50" task="monitor" rc="1" rc_text="error" interval="5000ms" last-rc-change="Sun Dec 27 14:13:55 2026" exec-time="100ms" queue-time="0ms"/>
        <operation_history call="52" task="stop" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:13:55 2026" exec-time="352ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="3">
        <operation_history call="28" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:13:36 2026" exec-time="2801ms" queue-time="24ms"/>
        <operation_history call="30" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:13:36 2026" exec-time="1ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="fence" orphan="false" migration-threshold="1000000">
        <operation_history call="10" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:13:31 2026" exec-time="246ms" queue-time="0ms"/>
        <operation_history call="11" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Sun Dec 27 14:13:32 2026" exec-time="145ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="2">
        <operation_history call="19" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:13:32 2026" exec-time="847ms" queue-time="0ms"/>
        <operation_history call="27" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:13:33 2026" exec-time="588ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node02">
      <resource_history id="db" orphan="false" migration-threshold="3">
        <operation_history call="23" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:14:22 2026" exec-time="545ms" queue-time="0ms"/>
        <operation_history call="24" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:14:22 2026" exec-time="193ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node03">
      <resource_history id="batch" orphan="false" migration-threshold="1">
        <operation_history call="25" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:14:13 2026" exec-time="609ms" queue-time="0ms"/>
        <operation_history call="26" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:14:14 2026" exec-time="124ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="3">
        <operation_history call="23" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:13:32 2026" exec-time="621ms" queue-time="0ms"/>
        <operation_history call="24" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:13:33 2026" exec-time="93ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <failures>
    <failure op_key="db_monitor_5000" node="node01" exitstatus="error" exitreason="health check gave no answer" exitcode="1" call="50" status="complete" last-rc-change="2026-12-27 14:13:55Z" queued="0" exec="100" interval="5000" task="monitor"/>
  </failures>
  <fence_history>
    <fence_event action="reboot" target="node02" client="pacemaker-controld.199" origin="node01" status="success" delegate="node01" completed="2026-12-27 14:14:13Z"/>
  </fence_history>
  <status code="0" message="OK"/>
</pacemaker-result>
