using Praetor.Foundation.Wire;
using Praetor.Model.Rotation;
using Praetor.RestClient.Requests;

namespace Praetor.RestClient.Rotation;

/// <summary>Calls the endpoints that make old secrets useless.</summary>
public sealed class RotationApi(ApiTransport transport)
{
    public async Task<DroppedRoots> DropOldRootsAsync(bool isForced, CancellationToken cancellationToken)
    {
        var request = ApiRequest.Put("/v1/praetor/ca/drop-old-roots").WithIf(isForced, "force", "true");
        return (await transport.SendAsync(request, cancellationToken)).Record<DroppedRoots>().Value;
    }

    /// <param name="applies">If false, the leader only lists the tokens.</param>
    public async Task<OlderTokens> RevokeOlderTokensAsync(
        GoTime before,
        bool applies,
        bool isForced,
        CancellationToken cancellationToken
    )
    {
        var request = ApiRequest
            .Put("/v1/praetor/acl/revoke-older")
            .With("before", before.ToString())
            .WithIf(applies, "apply", "true")
            .WithIf(isForced, "force", "true");
        return (await transport.SendAsync(request, cancellationToken)).Record<OlderTokens>().Value;
    }
}
