using System.Net;
using System.Text.Json;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Acl;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Json;
using Praetor.RestClient;
using Praetor.RestClient.Requests;

namespace Praetor.Apply;

/// <summary>Makes sure that a run talks to the right cluster with a token, and reads the cluster's objects.</summary>
/// <param name="Datacenters">The datacenters that the agent can reach.</param>
internal sealed record ClusterConnection(ClusterApi Api, IReadOnlyList<string> Datacenters, bool HasAcls)
{
    /// <param name="datacenter">Empty to use the only datacenter of the cluster.</param>
    /// <exception cref="ApiException">The cluster is another one, is too old, or needs a token.</exception>
    public static async Task<ClusterConnection> OpenAsync(ClusterApi api, string datacenter)
    {
        var response = await api.SendAsync(ApiRequest.Get("/v1/catalog/datacenters"));
        var known = response
            .Read(static body => (GoJson.DecodeDynamic(body) as IEnumerable<object?>)?.OfType<string>().ToList() ?? [])
            .Value;
        api.Datacenter = datacenter.Length == 0 && known is [var only] ? only : datacenter;
        if (!known.Contains(api.Datacenter))
        {
            var wanted = datacenter.Length > 0 ? $", but not {GoQuote.Quote(datacenter)}" : "";
            throw new ApiException(
                $"the agent knows the datacenters [{string.Join(", ", known)}]{wanted}. Check the agent's address, or choose one with -datacenter"
            );
        }

        // This kind is new in Consul 1.16. Unlike the version, it can be tested without a permission.
        var probe = await api.SendAsync(ClusterApi.Read($"/v1/config/{ConfigEntryKinds.JwtProvider}"));
        if (probe.Status == HttpStatusCode.NotFound || LacksKind(probe))
        {
            throw new ApiException("the servers are too old. This command needs Praetor, or Consul 1.16 or later");
        }

        return new ClusterConnection(api, known, await RequireTokenAsync(api));
    }

    public static bool LacksKind(ApiResponse response) =>
        response.Status != HttpStatusCode.OK
        && response.Text.Contains(ConfigEntryKinds.InvalidKindText(""), StringComparison.Ordinal);

    public async Task ReadAsync(ClusterState state)
    {
        try
        {
            foreach (var type in ObjectType.All.Where(type => IsNeeded(type, state.Covers)))
            {
                await type.ReadAsync(Api, state);
            }

            if (Datacenters.Count > 1 && state.Covers.Touches(ObjectType.Config))
            {
                var primary = await FindPrimaryAsync();
                state.OtherPrimary = primary.Length > 0 && primary != Api.Datacenter ? primary : null;
            }
        }
        catch (Exception unknown) when (unknown is JsonException or JsonFormatException)
        {
            throw new ApiException($"this version of Praetor cannot decode a response: {unknown.Message}", unknown);
        }

        state.Problems.RequireNoErrors();
    }

    // Roles link to policies, so a change of either type is checked against both.
    private static bool IsNeeded(ObjectType type, Coverage covers) =>
        type == ObjectType.Policies || type == ObjectType.Roles
            ? covers.Touches(ObjectType.Policies) || covers.Touches(ObjectType.Roles)
            : covers.Touches(type);

    /// <summary>Returns whether ACLs are on. An agent does not tell a client without a token what it has hidden.</summary>
    private static async Task<bool> RequireTokenAsync(ClusterApi api)
    {
        const string Path = "/v1/acl/token/self";
        var self = await api.SendAsync(ClusterApi.Read(Path));
        if (self.Status == HttpStatusCode.Unauthorized)
        {
            return false;
        }

        if (!api.HasToken || ClusterApi.ToJson(self, Path).GetText("AccessorID") == ReservedAclIds.AnonymousAccessor)
        {
            throw new ApiException("the cluster has ACLs. Set CONSUL_HTTP_TOKEN, or pass -token-file");
        }

        return true;
    }

    /// <summary>Empty if the token may not learn it. A check-and-set in a secondary datacenter then fails.</summary>
    private async Task<string> FindPrimaryAsync()
    {
        var self = await Api.SendAsync(ApiRequest.Get("/v1/agent/self"));
        if (self.Status == HttpStatusCode.OK)
        {
            return JsonBodies.Parse(self.Body)["Config"].GetText("PrimaryDatacenter");
        }

        var replication = await Api.SendAsync(ApiRequest.Get("/v1/acl/replication"));
        return replication.Status == HttpStatusCode.OK
            ? JsonBodies.Parse(replication.Body).GetText("SourceDatacenter")
            : "";
    }
}
