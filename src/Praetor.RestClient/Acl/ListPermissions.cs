using System.Net;
using Praetor.Foundation.Text;
using Praetor.Model.Acl;
using Praetor.Model.Json;
using Praetor.RestClient.Requests;

namespace Praetor.RestClient.Acl;

/// <summary>A permission without which a list is always empty.</summary>
/// <param name="Resource"><c>key</c>, <c>node</c> or <c>service</c>.</param>
/// <param name="Name">The name that the token must be able to read.</param>
/// <param name="IsPrefix">Whether any one name that starts with <paramref name="Name"/> is enough.</param>
public sealed record RequiredRead(string Resource, string Name, bool IsPrefix = false)
{
    public static RequiredRead AnyNode { get; } = new("node", "", IsPrefix: true);

    public static RequiredRead AnyService { get; } = new("service", "", IsPrefix: true);

    public override string ToString() =>
        (IsPrefix, Name) switch
        {
            (false, _) => $"{Resource}:read on {GoQuote.Quote(Name)}",
            (true, "") => $"{Resource}:read on any {Resource}",
            _ => $"{Resource}:read on any {Resource} that starts with {GoQuote.Quote(Name)}",
        };
}

/// <summary>The facts about a request whose result was an empty list.</summary>
/// <param name="Needs">The request needs all of these permissions.</param>
public sealed record EmptyList(IReadOnlyList<RequiredRead> Needs)
{
    /// <summary>Empty for the agent's datacenter.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary>Whether the list has the records of a cluster peer.</summary>
    public bool IsImported { get; init; }

    /// <inheritdoc cref="ApiResponse.IsFiltered"/>
    public bool IsFiltered { get; init; }
}

/// <summary>
/// Tells a list that is empty from a list that the token may not read. The agent responds to both in the same way. Its
/// header about filtered results is not enough: a request without a token and a streamed query never get the header,
/// and a token that may read a part of the list gets it too.
/// </summary>
public static class ListPermissions
{
    /// <summary>Asks the agent whether the token has the permissions that an empty list needs.</summary>
    /// <param name="send">Sends a request with the token that has read the list.</param>
    /// <param name="hasToken">Whether that token is set.</param>
    /// <returns>False if ACLs are disabled.</returns>
    /// <exception cref="ApiException">The token lacks a permission, or the agent does not respond.</exception>
    public static async Task<bool> RequireAsync(EmptyList list, bool hasToken, Func<ApiRequest, Task<ApiResponse>> send)
    {
        // Local rules do not name a peer's records. A token reads all of them if it may write any service, or if it
        // may read all local names.
        var needs = list.IsImported
            ? [.. list.Needs.Select(static it => new RequiredRead(it.Resource, ""))]
            : ListLocalNeeds(list);
        var response = await send(BuildRequest(needs, list.Datacenter, asksForAny: true));
        var isExact = !response.Text.Contains("Invalid access level", StringComparison.Ordinal);
        if (!isExact)
        {
            // Consul can test only a single name, so a rule for a longer name stays unseen.
            response = await send(BuildRequest(needs, list.Datacenter, asksForAny: false));
        }

        if (response.Status == HttpStatusCode.Unauthorized)
        {
            return false;
        }

        if (
            response.Status
            is > HttpStatusCode.OK
                and < HttpStatusCode.InternalServerError
                and not HttpStatusCode.TooManyRequests
        )
        {
            // A reverse proxy or allow_write_http_from blocks the request, so the header is the only evidence.
            return list.IsFiltered ? throw Denial(string.Join(" or ", needs), hasToken) : true;
        }

        var answers = response.List<AclAuthorization>().Value;
        if (list.IsImported && answers is [.., { Allow: true }])
        {
            return true;
        }

        var mayBeHidden = list.IsFiltered || !hasToken;
        foreach (var (need, answer) in needs.Zip(answers))
        {
            var isCertain = isExact || !(need.IsPrefix || list.IsImported);
            if (!answer.Allow && (isCertain || mayBeHidden))
            {
                throw Denial(list.IsImported ? $"{need.Resource}:read on every {need.Resource}" : $"{need}", hasToken);
            }
        }

        return true;
    }

    /// <summary>
    /// The prefix <c>app</c> usually means the directory <c>app/</c>. If results were hidden, a permission for the key
    /// <c>apple</c> does not make the empty list true.
    /// </summary>
    private static IReadOnlyList<RequiredRead> ListLocalNeeds(EmptyList list) =>
        list is { IsFiltered: true, Needs: [{ Resource: "key", IsPrefix: true, Name: [.., not '/'] } prefix] }
            ? [prefix with { Name = prefix.Name + "/" }]
            : list.Needs;

    /// <summary>The last query asks whether the token may write any service.</summary>
    private static ApiRequest BuildRequest(IEnumerable<RequiredRead> needs, string datacenter, bool asksForAny)
    {
        var suffix = asksForAny ? "-any" : "";
        List<AclAuthorizationRequest> queries =
        [
            .. needs.Select(need => new AclAuthorizationRequest
            {
                Resource = need.Resource,
                Segment = need.Name,
                Access = need.IsPrefix ? $"read{suffix}" : "read",
            }),
            new() { Resource = "service", Access = $"write{suffix}" },
        ];
        return new ApiRequest(HttpMethod.Post, "/v1/internal/acl/authorize")
        {
            Body = GoJson.EncodeList(queries, GoJson.Compact),
        }.WithAny("dc", datacenter);
    }

    private static ApiException Denial(string permission, bool hasToken) =>
        ApiException.Unexpected(
            HttpStatusCode.Forbidden,
            hasToken
                ? $"Permission denied: the result is empty, and the ACL token lacks {permission}. Add that permission to the token"
                : $"Permission denied: the result is empty, and no ACL token is set. A request without a token lacks {permission}. "
                    + "Set CONSUL_HTTP_TOKEN to a token with that permission"
        );
}
