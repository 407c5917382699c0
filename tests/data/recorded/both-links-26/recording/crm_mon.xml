<pacemaker-result api-version="2.25" request="crm_mon -1 -r -f --output-as=xml">
  <pacemakerd sys_from="pacemakerd" state="running" last_updated="2026-12-27 14:17:57Z"/>
  <summary>
    <stack type="corosync"/>
    <current_dc present="true" version="2.1.5-a3f44794f94" name="node02" id="2" with_quorum="true" mixed_version="false"/>
    <last_update time="Sun Dec 27 14:17:58 2026"/>
    <last_change time="Sun Dec 27 14:17:24 2026" user="root" client="crm_resource" origin="node01"/>
    <nodes_configured number="4"/>
    <resources_configured number="9" disabled="2" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node01" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="false" resources_running="3" type="member"/>
    <node name="node02" id="2" online="true" standby="true" standby_onfail="true" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="true" resources_running="0" type="member"/>
    <node name="node03" id="3" online="false" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" shutdown="false" expected_up="false" is_dc="false" resources_running="0" type="member"/>
    <node name="remote01" id="remote01" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" shutdown="false" expected_up="false" is_dc="false" resources_running="2" type="remote"/>
  </nodes>
  <resources>
    <resource id="fence" resource_agent="stonith:fence_halab" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node01" id="1" cached="true"/>
    </resource>
    <group id="g_shop" number_resources="2" managed="true" disabled="true">
      <resource id="vip" resource_agent="ocf:heartbeat:IPaddr2" role="Stopped" target_role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
      <resource id="shop" resource_agent="systemd:shop" role="Stopped" target_role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    </group>
    <resource id="batch" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="remote01" id="remote01" cached="true"/>
    </resource>
    <clone id="db-clone" multi_state="false" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="db" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="remote01" id="remote01" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
      <resource id="db" resource_agent="ocf:site:Worker" role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    </clone>
    <resource id="remote01" resource_agent="ocf:pacemaker:remote" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node01" id="1" cached="true"/>
    </resource>
  </resources>
  <node_history>
    <node name="node02">
      <resource_history id="db" orphan="false" migration-threshold="3">
        <operation_history call="37" task="stop" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:16:36 2026" exec-time="349ms" queue-time="1ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="1000000" fail-count="1" last-failure="Sun Dec 27 14:16:35 2026">
        <operation_history call="31" task="monitor" rc="7" rc_text="not running" interval="5000ms" last-rc-change="Sun Dec 27 14:16:35 2026" exec-time="0ms" queue-time="0ms"/>
        <operation_history call="35" task="stop" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:16:38 2026" exec-time="2397ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="fence" orphan="false" migration-threshold="1000000">
        <operation_history call="33" task="stop" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:16:35 2026" exec-time="5ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="3">
        <operation_history call="39" task="stop" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:16:38 2026" exec-time="263ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node01">
      <resource_history id="remote01" orphan="false" migration-threshold="1000000">
        <operation_history call="2" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:17:26 2026" exec-time="0ms" queue-time="0ms"/>
        <operation_history call="3" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:17:32 2026" exec-time="0ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="3">
        <operation_history call="26" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:17:32 2026" exec-time="533ms" queue-time="0ms"/>
        <operation_history call="27" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:17:33 2026" exec-time="26ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="fence" orphan="false" migration-threshold="1000000">
        <operation_history call="24" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:17:26 2026" exec-time="199ms" queue-time="0ms"/>
        <operation_history call="25" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Sun Dec 27 14:17:26 2026" exec-time="144ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="remote01">
      <resource_history id="vip" orphan="false" migration-threshold="3">
        <operation_history call="49" task="probe" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:17:27 2026" exec-time="433ms" queue-time="0ms"/>
        <operation_history call="53" task="stop" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:17:31 2026" exec-time="351ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="1000000">
        <operation_history call="51" task="probe" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:17:28 2026" exec-time="0ms" queue-time="0ms"/>
        <operation_history call="52" task="stop" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:17:31 2026" exec-time="2946ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="batch" orphan="false" migration-threshold="1000000">
        <operation_history call="55" task="probe" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:17:32 2026" exec-time="20ms" queue-time="0ms"/>
        <operation_history call="55" task="probe" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:17:32 2026" exec-time="20ms" queue-time="0ms"/>
        <operation_history call="56" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:17:32 2026" exec-time="19ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="3">
        <operation_history call="58" task="probe" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:17:32 2026" exec-time="12ms" queue-time="0ms"/>
        <operation_history call="58" task="probe" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:17:32 2026" exec-time="12ms" queue-time="0ms"/>
        <operation_history call="59" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:17:32 2026" exec-time="25ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <failures>
    <failure op_key="shop_monitor_5000" node="node02" exitstatus="not running" exitreason="failed" exitcode="7" call="31" status="complete" last-rc-change="2026-12-27 14:16:35Z" queued="0" exec="0" interval="5000" task="monitor"/>
  </failures>
  <fence_history>
    <fence_event action="reboot" target="node03" client="pacemaker-fenced.176" origin="node02" status="success" delegate="node02" completed="2026-12-27 14:17:24Z"/>
    <fence_event action="reboot" target="node01" client="pacemaker-controld.181" origin="node03" status="success" delegate="node03" completed="2026-12-27 14:17:05Z"/>
  </fence_history>
  <bans>
    <ban id="cli-ban-db-clone-on-node03" resource="db-clone" node="node03" weight="-1000000" promoted-only="false" master_only="false"/>
  </bans>
  <status code="0" message="OK"/>
</pacemaker-result>
