using Microsoft.Extensions.Configuration;

namespace Praetor.Extensions.Configuration;

/// <summary>Gives a source the settings of the sources before it.</summary>
internal static class EarlierSources
{
    public static void Read(IConfigurationBuilder builder, IConfigurationSource source, Action<IConfiguration> read)
    {
        // A ConfigurationManager has loaded its sources already. Other builders load nothing until all are built.
        if (builder is IConfiguration loaded)
        {
            read(loaded);
            return;
        }

        // The KV store cannot configure the client.
        var earlier = builder
            .Sources.TakeWhile(it => it != source)
            .Where(it => it is not PraetorConfigurationSource)
            .ToList();
        // Loading consumes a stream, so each of the two loads gets a copy of it.
        var streams = earlier.OfType<StreamConfigurationSource>().ToDictionary(it => it, ReadToEnd);
        Refill(streams);
        var providers = earlier.ConvertAll(it => it.Build(builder));
        try
        {
            read(new ConfigurationRoot(providers));
        }
        finally
        {
            Refill(streams);
            // A chained provider would dispose of the host's configuration, which is still in use.
            foreach (var provider in providers.Where(it => it is not ChainedConfigurationProvider))
            {
                (provider as IDisposable)?.Dispose();
            }
        }
    }

    private static byte[] ReadToEnd(StreamConfigurationSource source)
    {
        using var stream = source.Stream ?? Stream.Null;
        using var copy = new MemoryStream();
        stream.CopyTo(copy);
        return copy.ToArray();
    }

    private static void Refill(Dictionary<StreamConfigurationSource, byte[]> streams)
    {
        foreach (var (source, bytes) in streams)
        {
            source.Stream = new MemoryStream(bytes);
        }
    }
}
