using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json.Nodes;
using Praetor.Certificates.Connections;
using Praetor.Certificates.Trust;
using Praetor.Cli.Output;
using Praetor.Cli.Running;
using Praetor.Files;
using Praetor.Foundation.Flags;
using Praetor.RestClient;

namespace Praetor.Cli.Gateways;

/// <summary>The certificate chain and the private key of an API gateway, as PEM.</summary>
internal sealed class GatewayCertificate
{
    public required string Chain { get; init; }

    public required string Key { get; init; }

    /// <summary>The absolute paths of the files that were read.</summary>
    public (string Chain, string Key)? Paths { get; init; }

    /// <exception cref="CommandException">The certificate has expired, or cannot complete a handshake.</exception>
    public void RequireUsable(DateTimeOffset now)
    {
        try
        {
            if (OwnCertificate.FromPem(Chain, Key).ValidUntil is var end && end < now)
            {
                throw new CommandException(
                    $"The certificate expired at {end:u}. Pass a current certificate with -cert."
                );
            }
        }
        catch (CryptographicException unusable)
        {
            throw new CommandException($"The files of -cert and -key cannot be used: {unusable.Message}");
        }
    }

    /// <summary>Warns if this certificate lacks a host name of the certificate that it replaces.</summary>
    /// <param name="replaced">PEM that begins with the old certificate. Other text causes no warning.</param>
    public void WarnAboutLostNames(string replaced, Action<string> warn)
    {
        try
        {
            using var before = X509Certificate2.CreateFromPem(replaced);
            using var after = X509Certificate2.CreateFromPem(Chain);
            var lost = CertificateTrust
                .GetDnsNames(before)
                .Except(CertificateTrust.GetDnsNames(after), StringComparer.OrdinalIgnoreCase)
                .Where(it => !CertificateTrust.HasName(after, it))
                .ToList();
            if (lost.Count > 0)
            {
                warn(
                    $"Warning: the new certificate is not valid for {Columns.Printable(string.Join(", ", lost))}, unlike the old one. Clients that use such a name will reject the gateway. To undo the change, run the command with the old certificate."
                );
            }
        }
        catch (CryptographicException)
        {
            // An unusable old certificate has served no name.
        }
    }

    /// <summary>Sets the fields of an <c>inline-certificate</c> config entry, and returns that entry.</summary>
    public JsonNode PutInto(JsonNode entry)
    {
        entry["Certificate"] = Chain;
        entry["PrivateKey"] = Key;
        return entry;
    }

    internal sealed class FileFlags(GoFlagSet flags)
    {
        private readonly GoFlag<string> _chain = flags.AddString(
            "cert",
            "",
            "The PEM `file` with an API gateway's certificate, followed by its intermediate certificates."
        );
        private readonly GoFlag<string> _key = flags.AddString(
            "key",
            "",
            "The PEM `file` with the certificate's private key."
        );

        /// <summary>Returns null if neither flag is set.</summary>
        public GatewayCertificate? Read() =>
            (_chain.Value, _key.Value) switch
            {
                ("", "") => null,
                ("", _) or (_, "") => throw new CommandException("Pass both -cert and -key."),
                var (chain, key) => new()
                {
                    Chain = ReadFile(chain),
                    Key = ReadFile(key),
                    Paths = (HostPath.MakeAbsolute(chain), HostPath.MakeAbsolute(key)),
                },
            };

        private static string ReadFile(string path)
        {
            try
            {
                return HostFile.ReadAllText(path);
            }
            catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
            {
                throw new CommandException($"Failed to read file: {FileFailure.Opening(path, failure)}");
            }
        }
    }
}
