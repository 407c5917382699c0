<pacemaker-result api-version="2.25" request="crm_mon -1 -r -f --output-as=xml">
  <pacemakerd sys_from="pacemakerd" state="running" last_updated="2026-12-27 14:17:35Z"/>
  <summary>
    <stack type="corosync"/>
    <current_dc present="true" version="2.1.5-a3f44794f94" name="node02" id="2" with_quorum="true" mixed_version="false"/>
    <last_update time="Sun Dec 27 14:17:36 2026"/>
    <last_change time="Sun Dec 27 14:16:49 2026" user="root" client="cibadmin" origin="node01"/>
    <nodes_configured number="4"/>
    <resources_configured number="9" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node01" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="false" resources_running="2" type="member"/>
    <node name="node02" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="true" resources_running="4" type="member"/>
    <node name="node03" id="3" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="false" resources_running="1" type="member"/>
    <node name="remote01" id="remote01" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" shutdown="false" expected_up="false" is_dc="false" resources_running="2" type="remote"/>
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
      <node name="remote01" id="remote01" cached="true"/>
    </resource>
    <clone id="db-clone" multi_state="false" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="db" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node03" id="3" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="remote01" id="remote01" cached="true"/>
      </resource>
    </clone>
    <resource id="remote01" resource_agent="ocf:pacemaker:remote" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node01" id="1" cached="true"/>
    </resource>
  </resources>
  <node_history>
    <node name="node03">
      <resource_history id="db" orphan="false" migration-threshold="1">
        <operation_history call="24" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:16:55 2026" exec-time="608ms" queue-time="0ms"/>
        <operation_history call="25" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:16:55 2026" exec-time="23ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node01">
      <resource_history id="batch" orphan="false" migration-threshold="1000000" fail-count="1" last-failure="Sun Dec 27 14:17:09 2026">
        <operation_history call="27" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:17:04 2026" exec-time="62ms" queue-time="0ms"/>
        <operation_history call="27" task="monitor" rc="7" rc_text="not running" interval="5000ms" last-rc-change="Sun Dec 27 14:17:09 2026" exec-time="0ms" queue-time="0ms"/>
        <operation_history call="29" task="stop" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:17:10 2026" exec-time="346ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="1">
        <operation_history call="24" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:16:55 2026" exec-time="583ms" queue-time="0ms"/>
        <operation_history call="25" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:16:55 2026" exec-time="43ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="remote01" orphan="false" migration-threshold="1000000" fail-count="1" last-failure="Sun Dec 27 14:16:59 2026">
        <operation_history call="3" task="monitor" rc="1" rc_text="error" interval="5000ms" last-rc-change="Sun Dec 27 14:16:59 2026" exec-time="0ms" queue-time="0ms"/>
        <operation_history call="5" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:17:10 2026" exec-time="0ms" queue-time="0ms"/>
        <operation_history call="6" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:17:12 2026" exec-time="0ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node02">
      <resource_history id="vip" orphan="false" migration-threshold="1">
        <operation_history call="26" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:16:54 2026" exec-time="319ms" queue-time="0ms"/>
        <operation_history call="27" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:16:54 2026" exec-time="398ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="fence" orphan="false" migration-threshold="1000000">
        <operation_history call="14" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:16:51 2026" exec-time="268ms" queue-time="0ms"/>
        <operation_history call="15" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Sun Dec 27 14:16:52 2026" exec-time="308ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="3">
        <operation_history call="28" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:16:57 2026" exec-time="2651ms" queue-time="1ms"/>
        <operation_history call="31" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:16:57 2026" exec-time="9ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="1">
        <operation_history call="29" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:16:55 2026" exec-time="583ms" queue-time="0ms"/>
        <operation_history call="30" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:16:55 2026" exec-time="23ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="remote01">
      <resource_history id="batch" orphan="false" migration-threshold="1000000">
        <operation_history call="20" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:17:12 2026" exec-time="622ms" queue-time="0ms"/>
        <operation_history call="22" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:17:13 2026" exec-time="40ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="1">
        <operation_history call="21" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:17:12 2026" exec-time="606ms" queue-time="0ms"/>
        <operation_history call="23" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:17:13 2026" exec-time="52ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <failures>
    <failure op_key="batch_monitor_5000" node="node01" exitstatus="not running" exitreason="" exitcode="7" call="27" status="complete" last-rc-change="2026-12-27 14:17:09Z" queued="0" exec="0" interval="5000" task="monitor"/>
    <failure op_key="remote01_monitor_5000" node="node01" exitstatus="error" exitreason="Lost connection to remote executor" exitcode="1" call="3" status="Error" last-rc-change="2026-12-27 14:16:59Z" queued="0" exec="0" interval="5000" task="monitor"/>
  </failures>
  <fence_history>
    <fence_event action="reboot" target="remote01" client="pacemaker-controld.180" origin="node02" status="success" delegate="node02" completed="2026-12-27 14:17:04Z"/>
  </fence_history>
  <status code="0" message="OK"/>
</pacemaker-result>
