using System.Net;
using System.Text.Json;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Wire;
using Praetor.Migration.Findings;
using Praetor.Model.Acl;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Json;
using Praetor.Model.Mesh;
using Praetor.RestClient;
using Praetor.RestClient.Requests;

namespace Praetor.Migration;

/// <summary>
/// Collects the <see cref="ClusterInventory"/> with GET requests, one at a time so that it adds little load. It sends
/// one request for each list, ACL policy and auth method, regardless of the number of nodes and services. Use an
/// instance once.
/// </summary>
internal sealed class ClusterReader(ApiTransport transport, TimeProvider time, CancellationToken stopping)
{
    // Consul needs some seconds to list a catalog with 100,000 instances.
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromMinutes(2);

    private static readonly Source AclObjects = new(Areas.Acl, "ACL tokens, roles and policies", "acl:read");
    private static readonly Source AuthMethods = new(Areas.Acl, "auth methods and binding rules", "acl:read");

    private readonly List<Finding> _unread = [];

    /// <exception cref="ApiException">
    /// The agent cannot be reached, is no Consul agent, or does not know the token.
    /// </exception>
    public async Task<ClusterInventory> ReadAsync()
    {
        // Every valid token may send this request, so an error means that the command cannot run at all.
        var pool = new Source(Areas.Version, "nodes and their versions", "node:read");
        var members =
            Extract(pool, (await SendAsync("/v1/agent/members")).RequireOk(), ConsulJson.ReadMembers)
            ?? throw new ApiException("the response to /v1/agent/members is not a list of members");

        // The servers can enforce ACLs although they are disabled on the client agent that receives the requests.
        var self = await SendAsync("/v1/acl/token/self");
        var hasAcls =
            !self.Text.Contains("ACL support disabled", StringComparison.Ordinal)
            || members.Exists(static it => it.IsServer && it.Tags.GetValueOrDefault("acls", "0") != "0");
        var entries = await ReadEntriesAsync();
        return new ClusterInventory
        {
            Members = members,
            Agent = await GetAsync(
                new(
                    Areas.Configuration,
                    "the agent's retry_join and default policy, and intentions that depend on that policy",
                    "agent:read"
                ),
                "/v1/agent/self",
                ConsulJson.ReadAgent
            ),
            HasAcls = hasAcls,
            Acls = hasAcls ? await ReadAclsAsync(self) : null,
            AuthMethods = hasAcls
                ? await GetEachAsync<AclAuthMethod>(AuthMethods, "/v1/acl/auth-methods", "/v1/acl/auth-method/", "Name")
                    ?? []
                : [],
            BindingRules = hasAcls
                ? await GetAsync(AuthMethods, "/v1/acl/binding-rules", ConsulJson.ParseRecords<AclBindingRule>) ?? []
                : [],
            // No endpoint outside of /v1/internal lists the instances of all services.
            Nodes =
                await GetAsync(
                    new(Areas.Catalog, "service registrations", "node:read and service:read on all names"),
                    "/v1/internal/ui/nodes",
                    ConsulJson.ReadNodes
                ) ?? [],
            QueryTemplates =
                await GetAsync(
                    new(Areas.Catalog, "prepared queries", "acl:write"),
                    "/v1/query",
                    ConsulJson.ReadQueryTemplates
                ) ?? [],
            Entries = [.. entries.Select(static it => it.Entry).OfType<ConfigEntry>()],
            UndecodableEntries = [.. entries.Select(static it => it.Undecodable).OfType<UndecodableEntry>()],
            Intentions =
                await GetAsync(
                    new(Areas.Intentions, "intentions", "service:read on all names"),
                    "/v1/connect/intentions",
                    ConsulJson.ParseRecords<Intention>
                ) ?? [],
            CA = await GetAsync(
                new(Areas.CA, "the CA configuration", "operator:write"),
                "/v1/connect/ca/configuration",
                ConsulJson.ParseRecord<CAConfiguration>
            ),
            Unread = _unread,
        };
    }

    private async Task<List<(ConfigEntry? Entry, UndecodableEntry? Undecodable)>> ReadEntriesAsync()
    {
        var entries = new List<(ConfigEntry?, UndecodableEntry?)>();
        // Intentions have an endpoint that all versions serve, and only Consul itself writes bound-api-gateway.
        foreach (
            var kind in ConfigEntryKinds.All.Except([
                ConfigEntryKinds.ServiceIntentions,
                ConfigEntryKinds.BoundApiGateway,
            ])
        )
        {
            var source = new Source(
                Areas.ConfigEntries,
                $"config entries of the kind {kind}",
                "operator:read, and service:read on all names"
            );
            entries.AddRange(
                await GetAsync(
                    source,
                    $"/v1/config/{kind}",
                    json => json.AsList().ConvertAll(it => ConsulJson.ReadEntry(kind, it))
                ) ?? []
            );
        }

        return entries;
    }

    private async Task<AclInventory?> ReadAclsAsync(ApiResponse self)
    {
        var own = Extract(AclObjects, self, ConsulJson.ReadToken);
        var tokens = await GetAsync(
            AclObjects,
            "/v1/acl/tokens",
            static json => json.AsList().ToLookup(ConsulJson.IsLegacyToken, ConsulJson.ReadToken)
        );
        var roles = await GetAsync(AclObjects, "/v1/acl/roles", ConsulJson.ParseRecords<AclRole>);
        var policies = await GetEachAsync<AclPolicy>(AclObjects, "/v1/acl/policies", "/v1/acl/policy/", "ID");
        return own is null || tokens is null || roles is null || policies is null
            ? null
            : new AclInventory(own, [.. tokens[false]], [.. tokens[true]], roles, policies);
    }

    /// <summary>Lists the objects, and then reads each object in full. Returns null if any request fails.</summary>
    private async Task<List<T>?> GetEachAsync<T>(Source source, string listPath, string pathPrefix, string key)
        where T : class, IJsonRecord<T>
    {
        if (
            await GetAsync(source, listPath, json => json.AsList().ConvertAll(it => it.Get(key).AsText()))
            is not { } names
        )
        {
            return null;
        }

        var records = new List<T>();
        foreach (var name in names)
        {
            if (
                await GetAsync(source, pathPrefix + Uri.EscapeDataString(name), ConsulJson.ParseRecord<T>)
                is not { } record
            )
            {
                return null;
            }

            records.Add(record);
        }

        return records;
    }

    private async Task<T?> GetAsync<T>(Source source, string path, Func<JsonElement, T> extract)
        where T : class => Extract(source, await SendAsync(path), extract);

    private async Task<ApiResponse> SendAsync(string path)
    {
        using var timeout = new ResettableTimeout(RequestTimeout, time, stopping);
        try
        {
            return await transport.SendAsync(ApiRequest.Get(path), timeout.Token);
        }
        catch (OperationCanceledException late) when (timeout.IsOver)
        {
            throw new ApiException($"the agent has not responded to GET {path} within two minutes", late);
        }
    }

    /// <summary>
    /// Decodes a response, or returns null if that fails. A failure adds a finding about the unchecked objects, unless
    /// the cluster lacks the whole feature.
    /// </summary>
    private T? Extract<T>(Source source, ApiResponse response, Func<JsonElement, T> extract)
        where T : class
    {
        void NotChecked(string problem, string remedy) =>
            _unread.Add(new Finding(Severity.NotChecked, source.Area, source.Subject, problem, remedy));

        var grant = $"Run the command with a token that has {source.Permission}.";
        if (response.Status == HttpStatusCode.Forbidden)
        {
            NotChecked("Consul denied the request (status 403).", grant);
            return null;
        }

        if (response.Status != HttpStatusCode.OK)
        {
            if (!LacksFeature(response.Text))
            {
                NotChecked(
                    $"Consul responded with status {response.Status:D}: {response.Text.Trim()}",
                    "Remove the cause and run the command again, or send the requests to a server with -http-addr."
                );
            }

            return null;
        }

        if (response.IsFiltered)
        {
            NotChecked("Consul has removed results that the token may not read.", grant);
        }

        try
        {
            using var document = JsonDocument.Parse(response.Body, GoJson.Stored);
            return extract(document.RootElement);
        }
        catch (Exception unknown) when (unknown is JsonException or JsonFormatException or InvalidOperationException)
        {
            NotChecked(
                $"Praetor cannot decode Consul's response: {unknown.Message}",
                "Compare these objects with docs/compatibility yourself. They may use a feature that Praetor does not have."
            );
            return null;
        }
    }

    /// <summary>Whether an error means that no such object can exist in this cluster.</summary>
    private static bool LacksFeature(string error) =>
        error.Contains(ConfigEntryKinds.InvalidKindText(""), StringComparison.Ordinal)
        || error.Contains("Connect must be enabled", StringComparison.Ordinal);

    /// <summary>
    /// How a finding describes the objects behind a request, and the ACL permission that the request needs.
    /// </summary>
    private sealed record Source(string Area, string Subject, string Permission);
}
