namespace Praetor.Client;

public partial class SessionClient
{
    /// <summary>
    /// Starts the TTL again, or returns false if the session no longer exists. <c>PUT /v1/session/renew/{id}</c>.
    /// </summary>
    public virtual async Task<bool> TryRenewAsync(
        string id,
        RequestOptions? options = null,
        CancellationToken cancellationToken = default
    )
    {
        try
        {
            await Transport
                .SendAsync(
                    new ApiRequest(HttpMethod.Put, "session/renew/", OptionRules.SessionsTryRenew.Check(options)).For(
                        id
                    ),
                    cancellationToken
                )
                .ConfigureAwait(false);
            return true;
        }
        catch (PraetorException gone) when (gone.StatusCode == System.Net.HttpStatusCode.NotFound)
        {
            return false;
        }
    }
}
