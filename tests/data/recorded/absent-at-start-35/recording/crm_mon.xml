<pacemaker-result api-version="2.25" request="crm_mon -1 -r -f --output-as=xml">
  <pacemakerd sys_from="pacemakerd" state="running" last_updated="2026-12-27 14:21:14Z"/>
  <summary>
    <stack type="corosync"/>
    <current_dc present="true" version="2.1.5-a3f44794f94" name="node01" id="1" with_quorum="true" mixed_version="false"/>
    <last_update time="Sun Dec 27 14:21:15 2026"/>
    <last_change time="Sun Dec 27 14:20:30 2026" user="root" client="crm_attribute" origin="node01"/>
    <nodes_configured number="4"/>
    <resources_configured number="9" disabled="0" blocked="1"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node01" id="1" online="true" standby="true" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="true" resources_running="0" type="member"/>
    <node name="node02" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="false" resources_running="1" type="member"/>
    <node name="node03" id="3" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="false" resources_running="3" type="member"/>
    <node name="remote01" id="remote01" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" shutdown="false" expected_up="false" is_dc="false" resources_running="2" type="remote"/>
  </nodes>
  <resources>
    <resource id="fence" resource_agent="stonith:fence_halab" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node02" id="2" cached="true"/>
    </resource>
    <group id="g_shop" number_resources="2" managed="true" disabled="false">
      <resource id="vip" resource_agent="ocf:heartbeat:IPaddr2" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="remote01" id="remote01" cached="true"/>
      </resource>
      <resource id="shop" resource_agent="systemd:shop" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="remote01" id="remote01" cached="true"/>
      </resource>
    </group>
    <resource id="batch" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node03" id="3" cached="true"/>
    </resource>
    <clone id="db-clone" multi_state="true" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="db" resource_agent="ocf:site:Worker" role="Unpromoted" active="true" orphaned="false" blocked="true" managed="false" failed="true" failure_ignored="false" nodes_running_on="1">
        <node name="node03" id="3" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
      <resource id="db" resource_agent="ocf:site:Worker" role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
      <resource id="db" resource_agent="ocf:site:Worker" role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    </clone>
    <resource id="remote01" resource_agent="ocf:pacemaker:remote" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node03" id="3" cached="true"/>
    </resource>
  </resources>
  <node_attributes>
    <node name="node03">
      <attribute name="master-db" value="5"/>
    </node>
  </node_attributes>
  <node_history>
    <node name="node02">
      <resource_history id="fence" orphan="false" migration-threshold="1000000">
        <operation_history call="6" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:20:42 2026" exec-time="64ms" queue-time="0ms"/>
        <operation_history call="7" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Sun Dec 27 14:20:42 2026" exec-time="73ms" queue-time="1ms"/>
      </resource_history>
    </node>
    <node name="node03">
      <resource_history id="remote01" orphan="false" migration-threshold="1000000">
        <operation_history call="2" task="migrate_from" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:20:30 2026" exec-time="0ms" queue-time="0ms"/>
        <operation_history call="3" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:20:37 2026" exec-time="0ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="batch" orphan="false" migration-threshold="1">
        <operation_history call="30" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:20:25 2026" exec-time="532ms" queue-time="5ms"/>
        <operation_history call="31" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:20:26 2026" exec-time="23ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="fence" orphan="false" migration-threshold="1000000">
        <operation_history call="25" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Sun Dec 27 14:19:53 2026" exec-time="135ms" queue-time="0ms"/>
        <operation_history call="33" task="stop" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:20:42 2026" exec-time="17ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="2" fail-count="1000000" last-failure="Sun Dec 27 14:20:12 2026">
        <operation_history call="26" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:19:56 2026" exec-time="689ms" queue-time="0ms"/>
        <operation_history call="29" task="stop" rc="1" rc_text="error" last-rc-change="Sun Dec 27 14:20:12 2026" exec-time="35ms" queue-time="1ms"/>
      </resource_history>
    </node>
    <node name="node01">
      <resource_history id="remote01" orphan="false" migration-threshold="1000000">
        <operation_history call="2" task="migrate_from" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:20:26 2026" exec-time="0ms" queue-time="0ms"/>
        <operation_history call="3" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:20:27 2026" exec-time="0ms" queue-time="0ms"/>
        <operation_history call="4" task="migrate_to" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:20:30 2026" exec-time="0ms" queue-time="0ms"/>
        <operation_history call="5" task="stop" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:20:38 2026" exec-time="0ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="1000000">
        <operation_history call="29" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:20:09 2026" exec-time="2ms" queue-time="0ms"/>
        <operation_history call="37" task="stop" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:20:33 2026" exec-time="2374ms" queue-time="1ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="2">
        <operation_history call="32" task="monitor" rc="8" rc_text="promoted" interval="4000ms" last-rc-change="Sun Dec 27 14:20:28 2026" exec-time="12ms" queue-time="0ms"/>
        <operation_history call="35" task="stop" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:20:31 2026" exec-time="375ms" queue-time="1ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="3">
        <operation_history call="27" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:20:06 2026" exec-time="528ms" queue-time="0ms"/>
        <operation_history call="39" task="stop" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:20:34 2026" exec-time="200ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="remote01">
      <resource_history id="shop" orphan="false" migration-threshold="1000000">
        <operation_history call="53" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:20:37 2026" exec-time="2325ms" queue-time="0ms"/>
        <operation_history call="54" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:20:37 2026" exec-time="1ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="3">
        <operation_history call="50" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:20:34 2026" exec-time="194ms" queue-time="0ms"/>
        <operation_history call="51" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:20:34 2026" exec-time="203ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="batch" orphan="false" migration-threshold="1" fail-count="1" last-failure="Sun Dec 27 14:20:21 2026">
        <operation_history call="18" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:19:56 2026" exec-time="19ms" queue-time="0ms"/>
        <operation_history call="18" task="monitor" rc="7" rc_text="not running" interval="5000ms" last-rc-change="Sun Dec 27 14:20:21 2026" exec-time="0ms" queue-time="0ms"/>
        <operation_history call="42" task="stop" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:20:21 2026" exec-time="355ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="2" fail-count="1" last-failure="Sun Dec 27 14:20:40 2026">
        <operation_history call="37" task="monitor" rc="8" rc_text="promoted" interval="5000ms" last-rc-change="Sun Dec 27 14:20:40 2026" exec-time="0ms" queue-time="0ms"/>
        <operation_history call="66" task="monitor" rc="8" rc_text="promoted" interval="4000ms" last-rc-change="Sun Dec 27 14:20:38 2026" exec-time="33ms" queue-time="0ms"/>
        <operation_history call="77" task="stop" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:20:43 2026" exec-time="506ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <failures>
    <failure op_key="db_stop_0" node="node03" exitstatus="error" exitreason="a job is still open" exitcode="1" call="29" status="complete" last-rc-change="2026-12-27 14:20:12Z" queued="1" exec="35" interval="0" task="stop"/>
    <failure op_key="batch_monitor_5000" node="remote01" exitstatus="not running" exitreason="" exitcode="7" call="18" status="complete" last-rc-change="2026-12-27 14:20:21Z" queued="0" exec="0" interval="5000" task="monitor"/>
    <failure op_key="db_monitor_5000" node="remote01" exitstatus="promoted" exitreason="" exitcode="8" call="37" status="complete" last-rc-change="2026-12-27 14:20:40Z" queued="0" exec="0" interval="5000" task="monitor"/>
  </failures>
  <fence_history>
    <fence_event action="reboot" target="node01" client="pacemaker-controld.200" origin="node02" status="success" delegate="node02" completed="2026-12-27 14:19:53Z"/>
  </fence_history>
  <bans>
    <ban id="cli-ban-db-clone-on-node03" resource="db-clone" node="node03" weight="-1000000" promoted-only="false" master_only="false"/>
  </bans>
  <status code="0" message="OK"/>
</pacemaker-result>
