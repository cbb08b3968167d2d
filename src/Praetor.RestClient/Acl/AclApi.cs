using System.Net;
using System.Text;
using System.Text.Json;
using Praetor.Model.Acl;
using Praetor.Model.Json;
using Praetor.Model.Rpc;
using Praetor.RestClient.Requests;

namespace Praetor.RestClient.Acl;

/// <summary>Calls the ACL endpoints under <c>/v1/acl</c>, and sets the agent's own tokens.</summary>
public sealed class AclApi
{
    private readonly ApiTransport _transport;

    internal AclApi(ApiTransport transport) => _transport = transport;

    /// <summary>Tokens, by accessor; <c>self</c> reads the client's own.</summary>
    public AclObjectApi<AclToken> Tokens => new(_transport, ("token", "tokens"));

    /// <summary>Policies, by ID or name.</summary>
    public AclObjectApi<AclPolicy> Policies => new(_transport, ("policy", "policies"));

    /// <summary>Roles, by ID or name.</summary>
    public AclObjectApi<AclRole> Roles => new(_transport, ("role", "roles"));

    /// <summary>Auth methods, by name.</summary>
    public AclObjectApi<AclAuthMethod> AuthMethods => new(_transport, ("auth-method", "auth-methods"));

    /// <summary>Binding rules, by ID.</summary>
    public AclObjectApi<AclBindingRule> BindingRules => new(_transport, ("binding-rule", "binding-rules"));

    /// <summary>The tokens that a team manages itself.</summary>
    public TeamTokenApi TeamTokens => new(_transport);

    /// <summary>Whether the client's token has a permission. Every token has it while ACLs are disabled.</summary>
    public async Task<bool> AllowsAsync(
        string resource,
        string name,
        string access,
        CancellationToken cancellationToken
    )
    {
        var query = new AclAuthorizationRequest
        {
            Resource = resource,
            Segment = name,
            Access = access,
        };
        var request = new ApiRequest(HttpMethod.Post, "/v1/internal/acl/authorize")
        {
            Body = GoJson.EncodeList([query], GoJson.Compact),
        };
        var response = await _transport.SendAsync(request, cancellationToken);
        return response.Status == HttpStatusCode.Unauthorized
            || response.List<AclAuthorization>().Value is [{ Allow: true }];
    }

    /// <summary>
    /// Whether ACLs are enabled and neither this client nor the agent has a valid token for the request. Needs no
    /// permissions.
    /// </summary>
    public async Task<bool> LacksTokenAsync(CancellationToken cancellationToken) =>
        (await _transport.SendAsync(ApiRequest.Get("/v1/acl/token/self"), cancellationToken)).Status
        is HttpStatusCode.Forbidden;

    /// <summary>
    /// The token with an accessor; null if it does not exist. An agent reports an unknown token of the client in the
    /// same way, so the result is also null then.
    /// </summary>
    public async Task<AclToken?> FindTokenAsync(string accessor, CancellationToken cancellationToken)
    {
        var response = await _transport.SendAsync(ApiRequest.Get(Tokens.GetPath(accessor)), cancellationToken);
        return
            response.Status != HttpStatusCode.OK
            && response.Text.Contains(WellKnownErrors.AclNotFound, StringComparison.Ordinal)
            ? null
            : response.Record<AclToken>().Value;
    }

    /// <summary>Whether ACLs are enabled. Needs no permissions.</summary>
    public async Task<bool> IsEnabledAsync(CancellationToken cancellationToken) =>
        (await _transport.SendAsync(ApiRequest.Get("/v1/acl/token/self"), cancellationToken)).Status
            is not HttpStatusCode.Unauthorized;

    /// <summary>Creates the first management token. For an empty secret the server generates one.</summary>
    public async Task<AclToken> BootstrapAsync(string secret, CancellationToken cancellationToken)
    {
        var request = ApiRequest.Put(
            "/v1/acl/bootstrap",
            secret.Length == 0 ? null : EncodeBody(("BootstrapSecret", secret))
        );
        return (await _transport.SendAsync(request, cancellationToken)).Record<AclBootstrapToken>().Value.Token;
    }

    /// <summary>
    /// Creates a token with the permissions of another. An empty description keeps that of the original.
    /// </summary>
    public Task<AclToken> CloneTokenAsync(string accessor, string description, CancellationToken cancellationToken) =>
        Tokens.SendAsync(
            ApiRequest.Put(Tokens.GetPath(accessor) + "/clone", EncodeBody(("Description", description))),
            cancellationToken
        );

    /// <summary>A token with its policies and roles.</summary>
    public async Task<AclExpandedToken> ReadExpandedAsync(
        string accessor,
        ReadOptions options,
        CancellationToken cancellationToken
    )
    {
        var request = ApiRequest.Get(Tokens.GetPath(accessor), options).With("expanded", "true");
        return (await _transport.SendAsync(request, cancellationToken)).Record<AclExpandedToken>().Value;
    }

    /// <summary>
    /// Explains which rule allows or denies a token's request. An empty accessor selects the client's own token.
    /// </summary>
    public async Task<AclExplanation> ExplainAsync(
        string accessor,
        (string Resource, string Name, string Access) requested,
        ReadOptions options,
        CancellationToken cancellationToken
    )
    {
        var request = ApiRequest
            .Get("/v1/acl/explain", options)
            .With("resource", requested.Resource)
            .WithAny("name", requested.Name)
            .With("access", requested.Access)
            .WithAny("accessor", accessor);
        return (await _transport.SendAsync(request, cancellationToken)).Record<AclExplanation>().Value;
    }

    /// <summary>All templates, in the order of their names.</summary>
    public async Task<IReadOnlyList<AclTemplateDescription>> ListTemplatesAsync(CancellationToken cancellationToken)
    {
        var response = await _transport.SendAsync(ApiRequest.Get("/v1/acl/templated-policies"), cancellationToken);
        return [.. response.Read(body => GoJson.DecodeWith(body, ReadValues)).Value];

        static IEnumerable<AclTemplateDescription> ReadValues(ref Utf8JsonReader reader) =>
            JsonRead.Map(ref reader, "map[string]object", JsonRead.Record<AclTemplateDescription>)?.Values ?? [];
    }

    /// <summary>Throws if no template has the name.</summary>
    public async Task<AclTemplateDescription> ReadTemplateAsync(string name, CancellationToken cancellationToken)
    {
        var request = ApiRequest.Get("/v1/acl/templated-policy/name/" + GoUrl.Segment(name));
        return (await _transport.SendAsync(request, cancellationToken)).Record<AclTemplateDescription>().Value;
    }

    /// <summary>Renders a templated policy. Returns null if the agent has no templates, such as Consul 1.16.</summary>
    public Task<AclPolicy?> PreviewAsync(AclTemplatedPolicy policy, CancellationToken cancellationToken)
    {
        var path = "/v1/acl/templated-policy/preview/" + GoUrl.Segment(policy.TemplateName);
        var body = GoJson.Encode(policy.TemplateVariables ?? new(), GoJson.Compact);
        return Policies.FindAsync(new ApiRequest(HttpMethod.Post, path) { Body = body }, cancellationToken);
    }

    /// <summary>Sets a token that the agent uses itself; an empty secret removes it.</summary>
    public async Task SetAgentTokenAsync(string kind, string secret, CancellationToken cancellationToken)
    {
        var request = ApiRequest.Put("/v1/agent/token/" + GoUrl.Segment(kind), EncodeBody(("Token", secret)));
        (await _transport.SendAsync(request, cancellationToken)).RequireOk();
    }

    private static byte[] EncodeBody((string Name, string Value) member) =>
        Encoding.UTF8.GetBytes($$"""{"{{member.Name}}":"{{JsonEncodedText.Encode(member.Value, GoJson.Encoder)}}"}""");
}
