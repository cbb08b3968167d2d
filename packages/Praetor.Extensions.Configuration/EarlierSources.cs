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

        // A stream can be read only once, and the KV store cannot configure the client.
        var providers = builder
            .Sources.TakeWhile(it => it != source)
            .Where(it => it is not (StreamConfigurationSource or PraetorConfigurationSource))
            .Select(it => it.Build(builder))
            .ToList();
        try
        {
            read(new ConfigurationRoot(providers));
        }
        finally
        {
            // A chained provider would dispose of the host's configuration, which is still in use.
            foreach (var provider in providers.Where(it => it is not ChainedConfigurationProvider))
            {
                (provider as IDisposable)?.Dispose();
            }
        }
    }
}
