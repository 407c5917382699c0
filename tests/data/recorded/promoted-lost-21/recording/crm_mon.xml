<pacemaker-result api-version="2.38" request="crm_mon -1 -r -f --output-as=xml">
  <summary>
    <stack type="corosync" pacemakerd-state="running"/>
    <current_dc present="true" version="3.0.0-3.0.0" name="node02" id="2" with_quorum="true" mixed_version="false"/>
    <last_update time="Sun Dec 27 14:15:43 2026" origin="node03"/>
    <last_change time="Sun Dec 27 14:15:20 2026" user="hacluster" client="hacluster" origin="node02"/>
    <nodes_configured number="3"/>
    <resources_configured number="7" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node01" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="false" resources_running="4" type="member"/>
    <node name="node02" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="true" resources_running="1" type="member"/>
    <node name="node03" id="3" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="false" resources_running="2" type="member"/>
  </nodes>
  <resources>
    <resource id="fence" resource_agent="stonith:fence_halab" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node01" id="1" cached="true"/>
    </resource>
    <group id="g_shop" number_resources="2" maintenance="false" managed="true" disabled="false">
      <resource id="vip" resource_agent="ocf:heartbeat:IPaddr2" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
      <resource id="shop" resource_agent="systemd:shop" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
    </group>
    <resource id="batch" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node03" id="3" cached="true"/>
    </resource>
    <clone id="db-clone" multi_state="true" unique="false" maintenance="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="db" resource_agent="ocf:site:Worker" role="Promoted" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node03" id="3" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Unpromoted" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Unpromoted" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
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
    <node name="node03">
      <resource_history id="batch" orphan="false" migration-threshold="1">
        <operation_history call="37" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:15:21 2026" exec-time="557ms" queue-time="0ms"/>
        <operation_history call="38" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 14:15:21 2026" exec-time="51ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="1">
        <operation_history call="34" task="probe" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:15:05 2026" exec-time="54ms" queue-time="0ms"/>
        <operation_history call="35" task="promote" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:15:07 2026" exec-time="240ms" queue-time="0ms"/>
        <operation_history call="36" task="monitor" rc="8" rc_text="Promoted" interval="4000ms" last-rc-change="Sun Dec 27 14:15:07 2026" exec-time="25ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node02">
      <resource_history id="db" orphan="false" migration-threshold="1">
        <operation_history call="37" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:15:06 2026" exec-time="664ms" queue-time="0ms"/>
        <operation_history call="38" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 14:15:06 2026" exec-time="35ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="batch" orphan="false" migration-threshold="1">
        <operation_history call="45" task="probe" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:15:20 2026" exec-time="47ms" queue-time="0ms"/>
        <operation_history call="46" task="stop" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:15:20 2026" exec-time="366ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node01">
      <resource_history id="fence" orphan="false" migration-threshold="1000000">
        <operation_history call="14" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:14:29 2026" exec-time="178ms" queue-time="0ms"/>
        <operation_history call="15" task="monitor" rc="0" rc_text="OK" interval="60000ms" last-rc-change="Sun Dec 27 14:14:29 2026" exec-time="372ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="2">
        <operation_history call="29" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:14:30 2026" exec-time="1723ms" queue-time="0ms"/>
        <operation_history call="31" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 14:14:32 2026" exec-time="657ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="2">
        <operation_history call="32" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:14:35 2026" exec-time="3546ms" queue-time="2ms"/>
        <operation_history call="33" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 14:14:36 2026" exec-time="25ms" queue-time="6ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="1">
        <operation_history call="30" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:14:30 2026" exec-time="1270ms" queue-time="0ms"/>
        <operation_history call="36" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 14:15:05 2026" exec-time="23ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <bans>
    <ban id="cli-ban-batch-on-node02" resource="batch" node="node02" weight="-1000000" promoted-only="false" master_only="false"/>
  </bans>
  <status code="0" message="OK"/>
</pacemaker-result>
