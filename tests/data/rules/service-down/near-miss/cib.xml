<cib have-quorum="1" admin_epoch="0" epoch="5" num_updates="1">
<configuration>
<crm_config>
<cluster_property_set id="m">
<nvpair id="stonith_enabled" name="stonith-enabled" value="false"/>
</cluster_property_set>
</crm_config>
<nodes>
<node id="1" uname="node01">
</node>
<node id="2" uname="node02">
</node>
<node id="3" uname="node03">
</node>
</nodes>
<resources>
<primitive id="app" class="ocf" provider="pacemaker" type="Dummy">
</primitive>
<primitive id="db" class="ocf" provider="pacemaker" type="Dummy">
</primitive>
</resources>
<constraints>
</constraints>
</configuration>
<status>
<node_state id="1" uname="node01" in_ccm="true" crmd="online" join="member" expected="member">
<transient_attributes id="1">
</transient_attributes>
<lrm id="1">
<lrm_resources>
<lrm_resource id="db" class="ocf" provider="pacemaker" type="Dummy">
<lrm_rsc_op id="db_monitor" operation_key="db_monitor_10000" operation="monitor" interval="10000" rc-code="7" op-status="0" call-id="1" transition-key="1:1:0:0" transition-magic="0:7;1:1:0:0" last-rc-change="1795435200"/>
<lrm_rsc_op id="db_start" operation_key="db_start_0" operation="start" interval="0" rc-code="0" op-status="0" call-id="3" transition-key="1:1:0:0" transition-magic="0:0;1:1:0:0" last-rc-change="1795435200"/>
</lrm_resource>
<lrm_resource id="app" class="ocf" provider="pacemaker" type="Dummy">
<lrm_rsc_op id="app_start" operation_key="app_start_0" operation="start" interval="0" rc-code="0" op-status="0" call-id="1" transition-key="1:1:0:0" transition-magic="0:0;1:1:0:0" last-rc-change="1795435200"/>
</lrm_resource>
</lrm_resources>
</lrm>
</node_state>
<node_state id="2" uname="node02" in_ccm="true" crmd="online" join="member" expected="member">
<transient_attributes id="2">
</transient_attributes>
<lrm id="2">
<lrm_resources>
</lrm_resources>
</lrm>
</node_state>
<node_state id="3" uname="node03" in_ccm="true" crmd="online" join="member" expected="member">
<transient_attributes id="3">
</transient_attributes>
<lrm id="3">
<lrm_resources>
</lrm_resources>
</lrm>
</node_state>
</status>
</cib>
