using Praetor.Model.Acl;
using Praetor.Model.Json;
using Praetor.RestClient.Requests;

namespace Praetor.RestClient.Acl;

/// <summary>Manages the tokens of a team at <c>/v1/praetor/team-tokens</c>.</summary>
public sealed class TeamTokenApi
{
    private readonly ApiTransport _transport;

    internal TeamTokenApi(ApiTransport transport) => _transport = transport;

    /// <summary>Creates a token, or returns the one that the instance of a service has.</summary>
    public async Task<TeamToken> CreateAsync(TeamScope team, TeamGrant grant, CancellationToken cancellationToken)
    {
        var request = ApiRequest.Put(BuildPath(team), GoJson.Encode(grant, GoJson.Compact));
        return (await _transport.SendAsync(request, cancellationToken)).Record<TeamToken>().Value;
    }

    public async Task<IReadOnlyList<TeamToken>> ListAsync(TeamScope team, CancellationToken cancellationToken) =>
        (await _transport.SendAsync(ApiRequest.Get(BuildPath(team)), cancellationToken)).List<TeamToken>().Value;

    /// <summary>Throws if the team has no such token.</summary>
    public async Task DeleteAsync(TeamScope team, string accessor, CancellationToken cancellationToken)
    {
        var request = new ApiRequest(HttpMethod.Delete, $"{BuildPath(team)}/{GoUrl.Segment(accessor)}");
        (await _transport.SendAsync(request, cancellationToken)).RequireOk();
    }

    private static string BuildPath(TeamScope team) => $"/v1/praetor/team-tokens/{team.Name}";
}
