using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.Mesh;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;
using Xunit;
using static Praetor.Xds.Tests.Gateways.RenderedGateway;
using static Praetor.Xds.Tests.RenderedSidecar;
using static Praetor.Xds.Tests.SimulatedSidecar;

namespace Praetor.Xds.Tests.Delta;

/// <summary>New intentions and certificates reach a sidecar, whatever else it waits for or rejects.</summary>
public sealed class PublicListenerTests
{
    private const string MarkedLog = $"'AccessLogs':{{'Enabled':true,'Type':'file','Path':'/{Marker}'}}";

    private readonly SimulatedSidecar _proxy = new();

    /// <summary>Bug: a deny intention waited 15 seconds for the endpoints of an upstream.</summary>
    [Fact]
    public void Public_listener_does_not_wait_for_the_clusters_of_upstreams()
    {
        _proxy.Update(Http, Serve("one"));
        _proxy.IsWarming = true;

        _proxy.Update($"{Http},{FormatUpstream("a")}", Serve("two"));

        AssertCurrent("two");
        Assert.DoesNotContain((ResourceType.Listener, "a:127.0.0.1:1"), _proxy.Held.Keys);
    }

    [Theory]
    [InlineData("a", true)]
    [InlineData("b", false)]
    public void Public_listener_waits_for_a_new_cluster_of_its_authorization_service(string service, bool isSent)
    {
        _proxy.Update($"{Http},{FormatUpstream("a")}", Serve("one"));
        _proxy.IsWarming = true;
        var extension =
            $"{{'Name':'builtin/ext-authz','Arguments':{{'Config':{{'HttpService':{{'Target':{{'Service':{{'Name':'{service}'}}}}}}}}}}}}";

        _proxy.Update($"{Http},{FormatUpstream(service)},'EnvoyExtensions':[{extension}]", Serve("two"));

        AssertCurrent(isSent ? "two" : "one");
    }

    /// <summary>Bug: the proxy kept its old intentions and its old certificate.</summary>
    [Theory]
    [InlineData("tcp", "tcp")]
    [InlineData("http", "http")]
    [InlineData("tcp", "http")]
    [InlineData("grpc", "tcp")]
    public void Rejected_listener_is_replaced_by_the_last_accepted_one_with_current_intentions(
        string before,
        string after
    )
    {
        var accepted = $"'Config':{{'protocol':'{before}'}}";
        _proxy.Update(accepted, Serve("one"));

        foreach (var step in (string[])["one", "two", "three"])
        {
            _proxy.Update($"'Config':{{'protocol':'{after}'}},{MarkedLog}", Serve(step));

            var fresh = new SimulatedSidecar();
            fresh.Update(accepted, Serve(step));
            Assert.Equal(fresh.PublicListener, _proxy.PublicListener);
            Assert.Contains($"certificate {step}", _proxy.ReadSecret("leaf:web"), StringComparison.Ordinal);
            Assert.StartsWith(
                "invalid: public_listener",
                Assert.Single(_proxy.Session.Rejections).Reason,
                StringComparison.Ordinal
            );
            Assert.False(_proxy.Session.IsFrozen);
        }

        _proxy.Update(accepted, Serve("three"));
        Assert.Empty(_proxy.Session.Rejections);
    }

    [Theory]
    [InlineData("{'Name':'builtin/lua','Arguments':{'Listener':'inbound','Script':'accepted'}}")]
    [InlineData(
        "{'Name':'builtin/ext-authz','Arguments':{'Config':{'GrpcService':{'Target':{'Service':{'Name':'a'}}}}}}"
    )]
    [InlineData(
        "{'Name':'builtin/ext-authz','Required':true,'Arguments':{'Config':{'GrpcService':{'Target':{'Service':{'Name':'none'}}}}}}"
    )]
    [InlineData(
        "{'Name':'builtin/ext-authz','Arguments':{'ListenerType':'outbound','Config':{'GrpcService':{'Target':{'URI':'127.0.0.1:7'}}}}},"
            + "{'Name':'builtin/ext-authz','Arguments':{'Config':{'GrpcService':{'Target':{'URI':'127.0.0.1:8'}}}}}"
    )]
    public void Fallback_has_the_accepted_extensions_with_their_clusters(string extensions)
    {
        var accepted = $"{Http},{FormatUpstream("a")},'EnvoyExtensions':[{extensions}]";
        _proxy.Update(accepted, Serve("one"));

        foreach (var step in (string[])["two", "three"])
        {
            _proxy.Update($"{Http},{MarkedLog}", Serve(step));

            var fresh = new SimulatedSidecar();
            fresh.Update(accepted, Serve(step));
            Assert.Equal(fresh.PublicListener, _proxy.PublicListener);
        }
    }

    /// <summary>Bug: the stream closed, and Envoy kept its old intentions.</summary>
    [Fact]
    public void Required_extension_that_does_not_fit_holds_back_no_intention()
    {
        const string Extension =
            "{'Name':'builtin/ext-authz','Required':true,'Arguments':{'Config':{'GrpcService':{'Target':{'Service':{'Name':'none'}}}}}}";
        _proxy.Update(Http, Serve("one"));

        _proxy.Update($"{Http},'EnvoyExtensions':[{Extension}]", Serve("two"));

        AssertCurrent("two");
    }

    [Fact]
    public void Fallback_keeps_the_accepted_providers_if_the_proxy_rejects_a_key_file()
    {
        _proxy.Update(Http, Serve("one", keyFile: "/first.json"));

        _proxy.Update(Http, Serve("two", keyFile: $"/{Marker}.json"));

        AssertCurrent("two");
        Assert.Contains("/first.json", _proxy.PublicListener, StringComparison.Ordinal);
    }

    /// <summary>Bug: the revoked keys stayed, and their tokens were no longer checked for the issuer.</summary>
    [Fact]
    public void Fallback_drops_an_accepted_provider_whose_keys_have_been_revoked()
    {
        const string Rejected = $"{{'Filename':'/{Marker}.json'}}";
        _proxy.Update(Http, ServeProviders("one", "{'Filename':'/first.json'}"));
        _proxy.Update(Http, ServeProviders("one", "{'Filename':'/first.json'}", Rejected));

        _proxy.Update(Http, ServeProviders("two", "{'JWKS':'e30='}", Rejected));

        AssertCurrent("two");
        Assert.DoesNotContain("/first.json", _proxy.PublicListener, StringComparison.Ordinal);
    }

    /// <summary>Bug: the second change made the fallback take the rejected key file, which froze the intentions.</summary>
    [Fact]
    public void Fallback_keeps_the_accepted_providers_after_a_second_change()
    {
        _proxy.Update(Http, Serve("one", keyFile: "/first.json"));

        _proxy.Update(
            "'Config':{'protocol':'http','local_request_timeout_ms':7000}",
            Serve("two", keyFile: $"/{Marker}.json")
        );

        AssertCurrent("two");
        Assert.False(_proxy.Session.IsFrozen);
    }

    [Fact]
    public void Fallback_has_the_current_providers_if_the_proxy_rejects_something_else()
    {
        _proxy.Update(Http, Serve("one", keyFile: "/first.json"));

        _proxy.Update($"{Http},{MarkedLog}", Serve("one", keyFile: "/second.json"));

        Assert.Contains("/second.json", _proxy.PublicListener, StringComparison.Ordinal);
        Assert.DoesNotContain("/first.json", _proxy.PublicListener, StringComparison.Ordinal);
    }

    [Fact]
    public void Fallback_drops_the_permissive_chain_of_a_proxy_that_has_become_strict()
    {
        _proxy.MutualTlsMode = "permissive";
        _proxy.Update("'Mode':'transparent'", Serve("one"));
        Assert.Contains("permissive", _proxy.PublicListener, StringComparison.Ordinal);

        _proxy.MutualTlsMode = "strict";
        _proxy.Update($"'Mode':'transparent',{MarkedLog}", Serve("one"));

        Assert.DoesNotContain("permissive", _proxy.PublicListener, StringComparison.Ordinal);
    }

    [Fact]
    public void Fallback_reopens_the_old_port_if_the_proxy_rejects_a_listener_on_a_new_port()
    {
        _proxy.Update(Http, Serve("one"));

        _proxy.Update($"'Config':{{'protocol':'http','bind_port':1}},{MarkedLog}", Serve("one"));

        Assert.Contains((ResourceType.Listener, "public_listener:0.0.0.0:21000"), _proxy.Held.Keys);
    }

    /// <summary>Bug: each change of an upstream closed the working port for a moment.</summary>
    [Fact]
    public void Old_port_stays_open_while_the_listener_on_the_new_port_is_tried_again()
    {
        const string Moved = $"'Config':{{'protocol':'http','bind_port':1}},{MarkedLog}";
        _proxy.Update(Http, Serve("one"));
        _proxy.Update(Moved, Serve("one"));
        _proxy.Removed.Clear();

        _proxy.Update($"{Moved},{FormatUpstream("a")}", Serve("two"));
        Assert.DoesNotContain("public_listener:0.0.0.0:21000", _proxy.Removed);
        AssertCurrent("two");

        _proxy.Update($"'Config':{{'protocol':'http','bind_port':1}},{FormatUpstream("a")}", Serve("two"));
        Assert.Contains("public_listener:0.0.0.0:21000", _proxy.Removed);
    }

    [Fact]
    public void Intentions_are_frozen_if_no_accepted_listener_is_known()
    {
        _proxy.Update(MarkedLog, Serve("one"));
        Assert.True(_proxy.Session.IsFrozen);

        _proxy.Update(Http, Serve("one"));
        Assert.False(_proxy.Session.IsFrozen);
    }

    [Fact]
    public void Intentions_are_frozen_while_the_proxy_also_rejects_the_fallback()
    {
        _proxy.Update(Http, Serve("one"));
        _proxy.RejectsAll = true;

        _proxy.Update($"{Http},{MarkedLog}", Serve("two"));
        AssertCurrent("one");
        Assert.True(_proxy.Session.IsFrozen);

        _proxy.RejectsAll = false;
        _proxy.Update($"{Http},{MarkedLog}", Serve("three"));
        AssertCurrent("three");
        Assert.False(_proxy.Session.IsFrozen);
    }

    [Fact]
    public void Rejected_upstream_listener_does_not_count_as_frozen_intentions()
    {
        _proxy.Update(FormatUpstream(Marker), Serve("one"));
        _proxy.Update(FormatUpstream(Marker), Serve("two"));

        AssertCurrent("two");
        Assert.Single(_proxy.Session.Rejections);
        Assert.False(_proxy.Session.IsFrozen);
    }

    private static string FormatUpstream(string name) =>
        $"'Upstreams':[{{'DestinationName':'{name}','LocalBindPort':1}}]";

    private static GivenNodes Serve(string step, string? keyFile = null) =>
        ServeProviders(step, keyFile is null ? [] : [$"{{'Filename':'{keyFile}'}}"]);

    /// <summary>The intention's source and the leaf certificate are named after the step.</summary>
    private static GivenNodes ServeProviders(string step, params string[] localKeys)
    {
        var names = string.Join(',', localKeys.Select((_, index) => $"{{'Name':'p{index}'}}"));
        var jwt = localKeys is [] ? null : Json<JwtRequirement>($"{{'Providers':[{names}]}}");
        var providers = localKeys.Select(
            (keys, index) =>
                Entry<JwtProvider>(
                    ConfigEntryKinds.JwtProvider,
                    $"{{'Name':'p{index}','JSONWebKeySet':{{'Local':{keys}}}}}"
                )
        );
        return new([.. providers])
        {
            Peers = it =>
                it switch
                {
                    IntentionsQuery => (Intention[])
                        [
                            new()
                            {
                                SourceName = step,
                                Action = "allow",
                                Jwt = jwt,
                            },
                        ],
                    ServiceLeafQuery => new IssuedCert { CertPEM = $"certificate {step}", PrivateKeyPEM = "key" },
                    _ => null,
                },
        };
    }

    private void AssertCurrent(string step) =>
        Assert.Contains($"svc/{step}", _proxy.PublicListener, StringComparison.Ordinal);
}
