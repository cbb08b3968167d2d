using System.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.ConfigEntries.Routing;
using Praetor.Model.Json;

namespace Praetor.Model.Tests.Captures;

/// <summary>
/// The record of each kind of configuration entries: decodes an entry or its JSON, and encodes the result.
/// </summary>
internal static class EntryRecords
{
    public static readonly SortedList<string, (Func<ConfigEntry, ConfigEntry> Entry, Func<string, string> Json)> Again = new(StringComparer.Ordinal)
    {
        [ConfigEntryKinds.ServiceDefaults] = CreateConverters<ServiceDefaults>(),
        [ConfigEntryKinds.ProxyDefaults] = CreateConverters<ProxyDefaults>(),
        [ConfigEntryKinds.ServiceRouter] = CreateConverters<ServiceRouter>(),
        [ConfigEntryKinds.ServiceSplitter] = CreateConverters<ServiceSplitter>(),
        [ConfigEntryKinds.ServiceResolver] = CreateConverters<ServiceResolver>(),
        [ConfigEntryKinds.IngressGateway] = CreateConverters<IngressGateway>(),
        [ConfigEntryKinds.TerminatingGateway] = CreateConverters<TerminatingGateway>(),
        [ConfigEntryKinds.ServiceIntentions] = CreateConverters<ServiceIntentions>(),
        [ConfigEntryKinds.Mesh] = CreateConverters<MeshConfig>(),
        [ConfigEntryKinds.ExportedServices] = CreateConverters<ExportedServices>(),
        [ConfigEntryKinds.SamenessGroup] = CreateConverters<SamenessGroup>(),
        [ConfigEntryKinds.ApiGateway] = CreateConverters<ApiGateway>(),
        [ConfigEntryKinds.BoundApiGateway] = CreateConverters<BoundApiGateway>(),
        [ConfigEntryKinds.HttpRoute] = CreateConverters<HttpRoute>(),
        [ConfigEntryKinds.TcpRoute] = CreateConverters<TcpRoute>(),
        [ConfigEntryKinds.InlineCertificate] = CreateConverters<InlineCertificate>(),
        [ConfigEntryKinds.JwtProvider] = CreateConverters<JwtProvider>(),
[ConfigEntryKinds.FileSystemCertificate] = CreateConverters<FileSystemCertificate>(),
    };

    private static (Func<ConfigEntry, ConfigEntry>, Func<string, string>) CreateConverters<T>()
        where T : class, IWireRecord<T>, IJsonRecord<T> =>
        (
            static entry => ConfigEntry.Create(entry.Kind, entry.As<T>()),
            static json => Encoding.UTF8.GetString(GoJson.Encode(GoJson.Decode<T>(Encoding.UTF8.GetBytes(json)), GoJson.Compact))
        );
}
