using Envoy.Extensions.Filters.Http.Rbac.V3;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.Mesh;
using Praetor.Xds.Queries;
using Xunit;
using static Praetor.Xds.Tests.Gateways.RenderedGateway;
using static Praetor.Xds.Tests.RenderedSidecar;

namespace Praetor.Xds.Tests.Authorization;

public sealed class JwtProvidersTests
{
    /// <summary>Bug: the rule required the claim <c>iss</c> to be empty, which denied every token.</summary>
    [Fact]
    public void Provider_without_an_issuer_requires_only_a_verified_token()
    {
        var provider = Entry<JwtProvider>(
            ConfigEntryKinds.JwtProvider,
            "{'Name':'p','JSONWebKeySet':{'Local':{'Filename':'/keys'}}}"
        );
        var intention = new Intention
        {
            SourceName = "a",
            Action = "allow",
            Jwt = Json<JwtRequirement>("{'Providers':[{'Name':'p'}]}"),
        };
        var proxy = new RenderedSidecar(Http, provider)
        {
            Peers = it => it is IntentionsQuery ? (Intention[])[intention] : null,
        };

        var rules = proxy.UnpackManager("public_listener").HttpFilters[1].TypedConfig.Unpack<RBAC>().Rules;
        var token = rules.Policies.Values.Single().Principals[0].AndIds.Ids[1].Metadata;
        Assert.Equal(("jwt_payload_p", true), (Assert.Single(token.Path).Key, token.Value.PresentMatch));
    }
}
