<pacemaker-result api-version="2.38" request="crm_mon -1 -r -f --output-as=xml">
  <summary>
    <stack type="corosync" pacemakerd-state="running"/>
    <current_dc present="true" version="3.0.0-3.0.0" name="node01" id="1" with_quorum="true" mixed_version="false"/>
    <last_update time="Sun Dec 27 14:18:34 2026" origin="node01"/>
    <last_change time="Sun Dec 27 14:18:12 2026" user="root" client="root" origin="node02"/>
    <nodes_configured number="2"/>
    <resources_configured number="6" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node01" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="true" resources_running="4" type="member"/>
    <node name="node02" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="false" resources_running="2" type="member"/>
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
      <node name="node02" id="2" cached="true"/>
    </resource>
    <clone id="db-clone" multi_state="true" unique="false" maintenance="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="db" resource_agent="ocf:site:Worker" role="Promoted" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Unpromoted" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
    </clone>
  </resources>
  <node_attributes>
    <node name="node01">
      <attribute name="master-db" value="10"/>
    </node>
    <node name="node02">
      <attribute name="master-db" value="5"/>
    </node>
  </node_attributes>
  <node_history>
    <node name="node01">
      <resource_history id="db" orphan="false" migration-threshold="1">
        <operation_history call="50" task="promote" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:18:21 2026" exec-time="113ms" queue-time="1ms"/>
        <operation_history call="51" task="monitor" rc="8" rc_text="Promoted" interval="4000ms" last-rc-change="Sun Dec 27 14:18:22 2026" exec-time="26ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="batch" orphan="false" migration-threshold="1000000">
        <operation_history call="49" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 14:18:20 2026" exec-time="51ms" queue-time="0ms"/>
        <operation_history call="53" task="stop" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:18:28 2026" exec-time="459ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="1000000">
        <operation_history call="47" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:18:20 2026" exec-time="3521ms" queue-time="2ms"/>
        <operation_history call="48" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 14:18:20 2026" exec-time="26ms" queue-time="1ms"/>
      </resource_history>
      <resource_history id="fence" orphan="false" migration-threshold="1000000">
        <operation_history call="42" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:18:16 2026" exec-time="111ms" queue-time="0ms"/>
        <operation_history call="43" task="monitor" rc="0" rc_text="OK" interval="60000ms" last-rc-change="Sun Dec 27 14:18:16 2026" exec-time="74ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="1">
        <operation_history call="44" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:18:16 2026" exec-time="437ms" queue-time="0ms"/>
        <operation_history call="46" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 14:18:17 2026" exec-time="635ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node02">
      <resource_history id="batch" orphan="false" migration-threshold="1000000">
        <operation_history call="18" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:18:28 2026" exec-time="566ms" queue-time="0ms"/>
        <operation_history call="19" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 14:18:29 2026" exec-time="22ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="1">
        <operation_history call="25" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:18:29 2026" exec-time="658ms" queue-time="0ms"/>
        <operation_history call="26" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 14:18:30 2026" exec-time="35ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <status code="0" message="OK"/>
</pacemaker-result>
