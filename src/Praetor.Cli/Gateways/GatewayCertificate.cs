using System.Text.Json.Nodes;
using Praetor.Cli.Running;
using Praetor.Files;
using Praetor.Foundation.Flags;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.RestClient;

namespace Praetor.Cli.Gateways;

/// <summary>The certificate chain and the private key of an API gateway, as PEM. The servers validate them.</summary>
internal sealed class GatewayCertificate
{
    public required string Chain { get; init; }

    public required string Key { get; init; }

    /// <summary>The servers accept an expired certificate, as Consul does.</summary>
    /// <exception cref="CommandException">The certificate has expired.</exception>
    public void RequireUnexpired(DateTimeOffset now)
    {
        var end = new InlineCertificate { Certificate = Chain }
            .Validity()
            ?.NotAfter;
        if (end?.ToDateTimeOffset() < now)
        {
            throw new CommandException($"The certificate expired at {end}. Pass a current certificate with -cert.");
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
                var (chain, key) => new() { Chain = ReadFile(chain), Key = ReadFile(key) },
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
