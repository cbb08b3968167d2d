using Praetor.Model.ConfigEntries;
using Xunit;
using static Envoy.Config.Core.V3.HttpProtocolOptions.Types;
using static Envoy.Extensions.Filters.Network.HttpConnectionManager.V3.HttpConnectionManager.Types;
using static Praetor.Xds.Tests.RenderedSidecar;

namespace Praetor.Xds.Tests.Sidecars;

/// <summary>
/// What Envoy does to a request before intentions decide. The replay cannot show it: Consul 1.16 normalizes nothing.
/// </summary>
public sealed class NormalizationTests
{
    private const string Public = "public_listener";

    // A listener of the user's, which says not to normalize.
    private const string Users = """
        'Config':{'protocol':'http','envoy_public_listener_json':'{\'@type\':\'type.googleapis.com/envoy.config.listener.v3.Listener\',\'name\':\'public_listener\',\'address\':{\'socket_address\':{\'address\':\'0.0.0.0\',\'port_value\':1}},\'filter_chains\':[{\'filters\':[{\'name\':\'envoy.filters.network.http_connection_manager\',\'typed_config\':{\'@type\':\'type.googleapis.com/envoy.extensions.filters.network.http_connection_manager.v3.HttpConnectionManager\',\'stat_prefix\':\'own\',\'normalize_path\':false,\'route_config\':{}}}]}]}'}
        """;

    [Theory]
    [InlineData(Http, Public)]
    [InlineData(Users, "own")]
    public void Paths_are_normalized_without_any_entry(string fields, string statPrefix)
    {
        var manager = new RenderedSidecar(fields).UnpackManager(Public);

        Assert.Equal((statPrefix, true, false), (manager.StatPrefix, manager.NormalizePath, manager.MergeSlashes));
    }

    [Theory]
    [InlineData(Http, "REJECT_REQUEST", PathWithEscapedSlashesAction.RejectRequest)]
    [InlineData(Http, "KEEP_UNCHANGED", PathWithEscapedSlashesAction.KeepUnchanged)]
    [InlineData(Http, "UNESCAPE_AND_REDIRECT", PathWithEscapedSlashesAction.UnescapeAndRedirect)]
    [InlineData(Users, "UNESCAPE_AND_FORWARD", PathWithEscapedSlashesAction.UnescapeAndForward)]
    public void Rules_for_slashes_reach_Envoy(string fields, string action, PathWithEscapedSlashesAction expected)
    {
        var manager = With(fields, $"'MergeSlashes':true,'PathWithEscapedSlashesAction':'{action}'")
            .UnpackManager(Public);

        Assert.Equal(
            (true, true, expected),
            (manager.NormalizePath, manager.MergeSlashes, manager.PathWithEscapedSlashesAction)
        );
    }

    [Theory]
    [InlineData(Http, "REJECT_REQUEST", HeadersWithUnderscoresAction.RejectRequest)]
    [InlineData(Users, "DROP_HEADER", HeadersWithUnderscoresAction.DropHeader)]
    public void Rule_for_underscores_reaches_Envoy(string fields, string action, HeadersWithUnderscoresAction expected)
    {
        var manager = With(fields, $"'HeadersWithUnderscoresAction':'{action}'").UnpackManager(Public);

        Assert.Equal(expected, manager.CommonHttpProtocolOptions.HeadersWithUnderscoresAction);
    }

    [Fact]
    public void Mesh_config_entry_can_disable_path_normalization() =>
        Assert.NotEqual(
            true,
            With(Http, "'InsecureDisablePathNormalization':true").UnpackManager(Public).NormalizePath
        );

    private static RenderedSidecar With(string fields, string rules) =>
        new(
            fields,
            ConfigEntry.Create(
                ConfigEntryKinds.Mesh,
                Json<MeshConfig>($$"""{'HTTP':{'Incoming':{'RequestNormalization':{ {{rules}} } } } }""")
            )
        );
}
