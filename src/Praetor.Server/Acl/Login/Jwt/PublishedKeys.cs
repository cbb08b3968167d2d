using Praetor.Acl.Jwt;
using Praetor.Foundation.Network;

namespace Praetor.Server.Acl.Login.Jwt;

/// <summary>The key set of a provider, which may replace its keys at any time.</summary>
internal sealed class PublishedKeys
{
    private readonly Published<List<VerificationKey>> _keys;

    /// <param name="findUrl">Gives the URL of the set.</param>
    public PublishedKeys(ProviderClient provider, Func<Task<Uri>> findUrl, LoginSeams seams) =>
        _keys = new(
            async () =>
                VerificationKey.ParseKeySet(
                    await provider.JsonAsync(new WebCall(await findUrl()), CancellationToken.None)
                ),
            seams.Time,
            seams.Logger
        );

    /// <summary>Checks that the keys can be fetched. An error message names the given setting.</summary>
    /// <exception cref="AuthMethodException">The keys cannot be fetched.</exception>
    public async Task CheckAsync(string setting, CancellationToken cancellationToken)
    {
        try
        {
            await _keys.GetAsync(cancellationToken);
        }
        catch (AuthMethodException failure)
        {
            throw failure.In($"error checking {setting}");
        }
    }

    /// <exception cref="AuthMethodException">The keys cannot be fetched.</exception>
    public Task<bool> HaveSignedAsync(SignedToken token, CancellationToken cancellationToken) =>
        _keys.SatisfiesAsync(keys => keys.Exists(key => key.HasSigned(token)), cancellationToken);
}
