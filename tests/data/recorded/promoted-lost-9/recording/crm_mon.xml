<pacemaker-result api-version="2.25" request="crm_mon -1 -r -f --output-as=xml">
  <pacemakerd sys_from="pacemakerd" state="running" last_updated="2026-12-27 14:10:35Z"/>
  <summary>
    <stack type="corosync"/>
    <current_dc present="true" version="2.1.5-a3f44794f94" name="node01" id="1" with_quorum="true" mixed_version="false"/>
    <last_update time="Sun Dec 27 14:10:36 2026"/>
    <last_change time="Sun Dec 27 14:10:22 2026" user="root" client="crm_attribute" origin="node02"/>
    <nodes_configured number="3"/>
    <resources_configured number="8" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="true" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node01" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="true" resources_running="0" type="member"/>
    <node name="node02" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="false" resources_running="2" type="member"/>
    <node name="remote01" id="remote01" online="true" standby="false" standby_onfail="false" maintenance="true" pending="false" unclean="false" health="green" shutdown="false" expected_up="false" is_dc="false" resources_running="4" type="remote"/>
  </nodes>
  <resources>
    <resource id="fence" resource_agent="stonith:fence_halab" role="Started" active="true" orphaned="false" blocked="false" managed="false" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node02" id="2" cached="true"/>
    </resource>
    <group id="g_shop" number_resources="2" managed="false" disabled="false">
      <resource id="vip" resource_agent="ocf:heartbeat:IPaddr2" role="Started" active="true" orphaned="false" blocked="false" managed="false" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="remote01" id="remote01" cached="true"/>
      </resource>
      <resource id="shop" resource_agent="systemd:shop" role="Started" active="true" orphaned="false" blocked="false" managed="false" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="remote01" id="remote01" cached="true"/>
      </resource>
    </group>
    <resource id="batch" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" managed="false" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="remote01" id="remote01" cached="true"/>
    </resource>
    <clone id="db-clone" multi_state="true" unique="false" managed="false" disabled="false" failed="false" failure_ignored="false">
      <resource id="db" resource_agent="ocf:site:Worker" role="Unpromoted" active="true" orphaned="false" blocked="false" managed="false" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="remote01" id="remote01" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Stopped" active="false" orphaned="false" blocked="false" managed="false" failed="false" failure_ignored="false" nodes_running_on="0"/>
      <resource id="db" resource_agent="ocf:site:Worker" role="Stopped" active="false" orphaned="false" blocked="false" managed="false" failed="false" failure_ignored="false" nodes_running_on="0"/>
    </clone>
    <resource id="remote01" resource_agent="ocf:pacemaker:remote" role="Started" active="true" orphaned="false" blocked="false" managed="false" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node02" id="2" cached="true"/>
    </resource>
  </resources>
  <node_attributes>
    <node name="node02">
      <attribute name="master-db" value="10"/>
    </node>
    <node name="remote01">
      <attribute name="master-db" value="5"/>
    </node>
  </node_attributes>
  <node_history>
    <node name="node02">
      <resource_history id="vip" orphan="false" migration-threshold="2">
        <operation_history call="27" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:09:53 2026" exec-time="492ms" queue-time="0ms"/>
        <operation_history call="36" task="stop" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:10:02 2026" exec-time="505ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="fence" orphan="false" migration-threshold="1000000">
        <operation_history call="10" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:09:50 2026" exec-time="110ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="1000000">
        <operation_history call="30" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:09:56 2026" exec-time="52ms" queue-time="0ms"/>
        <operation_history call="34" task="stop" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:10:02 2026" exec-time="2391ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="2" fail-count="1" last-failure="Sun Dec 27 14:10:04 2026">
        <operation_history call="31" task="promote" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:09:56 2026" exec-time="83ms" queue-time="0ms"/>
        <operation_history call="32" task="monitor" rc="8" rc_text="promoted" interval="4000ms" last-rc-change="Sun Dec 27 14:09:56 2026" exec-time="14ms" queue-time="0ms"/>
        <operation_history call="32" task="monitor" rc="7" rc_text="not running" interval="4000ms" last-rc-change="Sun Dec 27 14:10:04 2026" exec-time="0ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="remote01" orphan="false" migration-threshold="1000000">
        <operation_history call="2" task="migrate_from" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:10:10 2026" exec-time="0ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node01">
      <resource_history id="db" orphan="false" migration-threshold="2">
        <operation_history call="25" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:09:56 2026" exec-time="63ms" queue-time="0ms"/>
        <operation_history call="27" task="stop" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:10:10 2026" exec-time="366ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="remote01" orphan="false" migration-threshold="1000000">
        <operation_history call="3" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:09:53 2026" exec-time="0ms" queue-time="0ms"/>
        <operation_history call="4" task="migrate_to" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:10:10 2026" exec-time="0ms" queue-time="0ms"/>
        <operation_history call="5" task="stop" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:10:11 2026" exec-time="0ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="remote01">
      <resource_history id="shop" orphan="false" migration-threshold="1000000">
        <operation_history call="34" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:10:05 2026" exec-time="2166ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="2">
        <operation_history call="32" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:10:02 2026" exec-time="168ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="batch" orphan="false" migration-threshold="3">
        <operation_history call="19" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:09:53 2026" exec-time="541ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="2">
        <operation_history call="22" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:09:54 2026" exec-time="823ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <bans>
    <ban id="cli-ban-g_shop-on-node02" resource="g_shop" node="node02" weight="-1000000" promoted-only="false" master_only="false"/>
  </bans>
  <status code="0" message="OK"/>
</pacemaker-result>
