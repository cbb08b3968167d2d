using Envoy.Config.Cluster.V3;
using Envoy.Config.Endpoint.V3;
using Envoy.Config.Listener.V3;
using Envoy.Config.Route.V3;
using Google.Protobuf.Reflection;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Routing;
using Praetor.Model.Extensions;
using Praetor.Xds.EnvoyExtensions;
using Xunit;
using static Praetor.Xds.Tests.RenderedSidecar;

namespace Praetor.Xds.Tests.EnvoyExtensions;

/// <summary>A service's own token can write patches.</summary>
public sealed class PropertyOverrideTests
{
    private const string Outbound = "'ResourceType':'cluster','TrafficDirection':'outbound'";
    private const string Public = "'ResourceType':'listener','TrafficDirection':'inbound'";

    [Theory]
    [InlineData(Outbound, "/transport_socket", "null")]
    [InlineData(Outbound, "/upstream_http_protocol_options/auto_san_validation", "true")]
    [InlineData(Outbound, "/name", "'x'")]
    [InlineData(Public, "/filter_chains", "null")]
    [InlineData(Public, "/use_original_dst", "true")]
    [InlineData(Public, "/connection_balance_config/extend_balance/typed_config/type_url", "'x'")]
    [InlineData(
        Public,
        "/connection_balance_config",
        "{'extend_balance':{'name':'x','typed_config':{'type_url':'x'}}}"
    )]
    [InlineData(Outbound, "/connect_timeout", "{'seconds':0}")]
    [InlineData(Outbound, "/connect_timeout/nanos", "2000000000")]
    [InlineData(Outbound, "/outlier_detection/max_ejection_percent", "101")]
    [InlineData(Outbound, "/outlier_detection/none", "1")]
    [InlineData(Outbound, "/lb_policy", "'NONE'")]
    [InlineData(
        "'ResourceType':'cluster-load-assignment','TrafficDirection':'outbound'",
        "/policy/overprovisioning_factor",
        "0"
    )]
    public void A_patch_that_is_unsafe_or_invalid_undoes_its_whole_extension(string filter, string path, string value)
    {
        var proxy = With([Patch(Outbound, "/respect_dns_ttl", "true"), Patch(filter, path, value)]);

        Assert.True(proxy.Resources.IsSameAs(new RenderedSidecar(Http).Resources));
        Assert.Contains("is left out", Assert.Single(proxy.State.Notes), StringComparison.Ordinal);
    }

    /// <summary>A new version of Envoy's messages may add a field below one that is allowed.</summary>
    [Fact]
    public void No_path_reaches_a_file_an_address_or_a_source_of_configuration()
    {
        (string Type, MessageDescriptor Message)[] roots =
        [
            ("cluster", Cluster.Descriptor),
            ("cluster-load-assignment", ClusterLoadAssignment.Descriptor),
            ("listener", Listener.Descriptor),
            ("route", RouteConfiguration.Descriptor),
        ];
        var fields = roots
            .SelectMany(root => PatchableFields.ByType[root.Type].Select(root.Message.FindFieldByName))
            .ToList();
        Assert.All(fields, Assert.NotNull);
        for (var at = 0; at < fields.Count; at++)
        {
            fields.AddRange(
                FieldPatch.HasFields(fields[at])
                    ? [.. fields[at].MessageType.Fields.InDeclarationOrder().Except(fields)]
                    : []
            );
        }

        Assert.All(
            fields.Where(it => it.FieldType == FieldType.String),
            it => Assert.DoesNotMatch("(?i)file|path|address|uri|source|cluster_name|inline", it.FullName)
        );
    }

    [Fact]
    public void Values_are_converted_to_the_types_of_their_fields()
    {
        var cluster = With([
                Patch(Outbound, "/lb_policy", "'RANDOM'"),
                Patch(
                    Outbound,
                    "/common_lb_config",
                    "{'healthy_panic_threshold':{'value':2.5},'override_host_status':{'statuses':['DRAINING']}}"
                ),
                Patch(Outbound, "/outlier_detection", "null"),
                Patch(Outbound, "/upstream_connection_options/tcp_keepalive", "null"),
            ])
            .ParseCluster("b.");

        Assert.Equal(Cluster.Types.LbPolicy.Random, cluster.LbPolicy);
        Assert.Equal(2.5, cluster.CommonLbConfig.HealthyPanicThreshold.Value);
        Assert.Equal(
            Envoy.Config.Core.V3.HealthStatus.Draining,
            Assert.Single(cluster.CommonLbConfig.OverrideHostStatus.Statuses)
        );
        Assert.Null(cluster.OutlierDetection);
        Assert.Null(cluster.UpstreamConnectionOptions);
    }

    [Fact]
    public void Patch_for_an_upstream_applies_to_its_split_targets_unless_they_are_upstreams_themselves()
    {
        var proxy = With(
            [Patch(Outbound + ",'Services':[{'Name':'a'}]", "/respect_dns_ttl", "true")],
            ConfigEntry.Create(
                ConfigEntryKinds.ProxyDefaults,
                Json<ProxyDefaults>($"{{'Name':'global',{Http}}}").Normalize()
            ),
            ConfigEntry.Create(
                ConfigEntryKinds.ServiceSplitter,
                Json<ServiceSplitter>("{'Name':'a','Splits':[{'Service':'b','Weight':50},{'Service':'c','Weight':50}]}")
            )
        );

        Assert.Equal((false, true), (proxy.ParseCluster("b.").RespectDnsTtl, proxy.ParseCluster("c.").RespectDnsTtl));
    }

    private static string Patch(string filter, string path, string value) =>
        $"{{'ResourceFilter':{{{filter}}},'Op':'{(value == "null" ? "remove" : "add")}','Path':'{path}','Value':{value}}}";

    private static RenderedSidecar With(string[] patches, params ConfigEntry[] entries) =>
        new(
            $"{Http},'EnvoyExtensions':[{ExtensionPassTests.FormatExtension("property-override", $"'Patches':[{string.Join(',', patches)}]")}]",
            entries
        );
}
