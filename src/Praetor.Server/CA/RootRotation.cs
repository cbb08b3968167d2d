using Praetor.Foundation.Signing;
using Praetor.Foundation.Text;
using Praetor.Mesh.CA;
using Praetor.Model.Mesh;

namespace Praetor.Server.CA;

/// <summary>
/// Derives the configuration that rotates the root certificate and changes nothing else. The new key must be part of
/// the configuration, because Praetor and Consul both identify the provider's record by a hash of its settings.
/// </summary>
internal static class RootRotation
{
    private const string SetConfig = "`praetor connect ca set-config`";
    private const string KeySetting = nameof(CAProviderConfig.PrivateKey);

    /// <exception cref="CAException">A new private key is not enough to rotate this CA.</exception>
    public static CAConfiguration WithNewKey(CAConfiguration stored, ICertificateIssuer issuer)
    {
        if (stored.Provider != ProviderSettings.BuiltIn)
        {
            throw new CAException(
                $"the CA provider {GoQuote.Quote(stored.Provider)} keeps its own root key, which Praetor cannot "
                    + $"replace. To rotate a root certificate in Vault, set a new RootPKIPath with {SetConfig}"
            );
        }

        var settings = CAException.GetValueOrThrow(ProviderSettings.Parse(stored));
        if (settings.RootCert.Length > 0)
        {
            throw new CAException(
                "the CA uses your own root certificate, which Praetor cannot issue again. To rotate it, set a new "
                    + $"RootCert and PrivateKey with {SetConfig}"
            );
        }

        // The names of settings ignore case, so an old key could be stored under another spelling.
        var config = (stored.Config ?? new SortedList<string, object?>())
            .Where(static it => !NameCase.Same(it.Key, KeySetting))
            .ToDictionary(StringComparer.Ordinal);
        config[KeySetting] = issuer.NewKey(settings.PrivateKeyType, settings.PrivateKeyBits);

        // Clear ForceWithoutCrossSigning, which applied only to the previous change.
        return stored with
        {
            Config = new SortedList<string, object?>(config, StringComparer.Ordinal),
            ForceWithoutCrossSigning = false,
        };
    }
}
