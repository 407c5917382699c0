"""A CIB with made-up secrets."""

# By their names, by their looks, and one that only a log names.  The short one is masked only beside its name.
NAMED, ODD, IN_URL, IN_LOG, SHORT = "Qv7named31", 'Qv7<a>&"b\\c31', "Qv7url31", "Qv7log31", "Qv7"
PARAMETERS = (
    f'<nvpair id="s1" name="apikey" value="{NAMED}"/>\n'
    '<nvpair id="s2" name="passwd" value="Qv7&lt;a&gt;&amp;&quot;b\\c31"/>\n'
    f'<nvpair id="s3" name="statusurl" value="http://mon:{IN_URL}@127.0.0.1/status"/>\n'
    f'<nvpair id="s4" name="community" value="{SHORT}"/>\n'
    '<nvpair id="s5" name="passwd_script" value="/usr/local/bin/ask"/>\n'
)
HEAD = "2026-11-23T02:01:35.000000+00:00 node01"
UUID = "00000000-0000-0000-0000-000000000001"
CIB = f"""<cib epoch="1" num_updates="1" admin_epoch="0" have-quorum="1" dc-uuid="1"><configuration>
<crm_config><cluster_property_set id="c"><nvpair id="c1" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="node01"/></nodes>
<resources><primitive id="app" class="ocf" provider="pacemaker" type="Dummy"><instance_attributes id="a">
{PARAMETERS}</instance_attributes></primitive></resources>
<constraints><rsc_location id="until-{NAMED}-works" rsc="app" node="node01" score="-INFINITY"/></constraints></configuration><status>
<node_state id="1" uname="node01" in_ccm="true" crmd="online" join="member" expected="member"><lrm id="1"><lrm_resources>
<lrm_resource id="app" type="Dummy" class="ocf" provider="pacemaker">
<lrm_rsc_op id="app_last_failure_0" operation_key="app_start_0" operation="start" call-id="3" rc-code="6" op-status="0" interval="0"
 transition-key="1:1:0:{UUID}" transition-magic="0:6;1:1:0:{UUID}" last-rc-change="1795399295" exit-reason="the server refused {NAMED}"/>
</lrm_resource></lrm_resources></lrm></node_state></status></cib>
"""
