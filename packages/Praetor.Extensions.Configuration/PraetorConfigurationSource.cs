using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Configuration.Memory;
using Praetor.Client;

namespace Praetor.Extensions.Configuration;

/// <summary>Configuration from the KV store.</summary>
/// <param name="path">The prefix, or the key if <see cref="IsJsonDocument"/> is set.</param>
public sealed class PraetorConfigurationSource(string path) : IConfigurationSource
{
    private readonly string _path = string.IsNullOrWhiteSpace(path?.Trim('/'))
        ? throw new ArgumentException("The key or prefix must not be empty.", nameof(path))
        : path.Trim('/');

    /// <summary>Whether one key contains a JSON document, instead of one key for each setting.</summary>
    public bool IsJsonDocument { get; init; }

    /// <summary>
    /// Whether the source is read. Null means the setting <c>Praetor:Enabled</c>, which is true by default.
    /// </summary>
    public bool? Enabled { get; set; }

    /// <summary>The options of the source's own client: configuration is loaded before there are services.</summary>
    public PraetorClientOptions Client { get; } = new();

    /// <summary>
    /// A file for the last good copy, which is used if the agent does not respond at the start; null means none. It is
    /// not encrypted; on Unix only its owner can read it. It is written in the background, and never with an empty
    /// list.
    /// </summary>
    public string? CacheFile { get; set; }

    /// <summary>
    /// Receives new settings before they are used, without those of other sources. If it throws, the settings are neither
    /// used nor cached, and a starting application uses <see cref="CacheFile"/>. Binding alone does not check attributes
    /// such as <c>Range</c>, so also call <c>Validator.ValidateObject</c>.
    /// </summary>
    public Action<IConfiguration>? Validate { get; set; }

    /// <summary>
    /// Whether the application starts although the agent cannot be read, or the key or prefix does not exist. It then
    /// gets the settings later. The default is false. Settings that are not valid fail the start in both cases.
    /// </summary>
    public bool Optional { get; set; }

    /// <summary>
    /// How long the start waits for an agent that does not respond. The default is 10 seconds. After half of this time,
    /// the source accepts a stale read, which needs no leader.
    /// </summary>
    public TimeSpan LoadTimeout { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Gets the failures of the agent, the file and listeners for changes, once while the text stays the same. By
    /// default they go to standard error, since there is no logger yet.
    /// </summary>
    public Action<Exception> OnError { get; set; } =
        failure => Console.Error.WriteLine($"Praetor configuration: {failure.Message}");

    /// <inheritdoc/>
    public IConfigurationProvider Build(IConfigurationBuilder builder)
    {
        ArgumentNullException.ThrowIfNull(builder);
        EarlierSources.Read(builder, this, Configure);
        if (Enabled is false)
        {
            return new MemoryConfigurationSource().Build(builder);
        }

        SettingsLayout layout = IsJsonDocument ? new JsonInOneKey(_path) : new KeyPerSetting(_path + "/");
        return new KeyValueConfigurationProvider(layout, this);
    }

    private void Configure(IConfiguration earlier)
    {
        Client.Load(earlier);
        if (earlier["Praetor:Enabled"] is { Length: > 0 } text)
        {
            Enabled ??= bool.TryParse(text, out var enabled)
                ? enabled
                : throw new FormatException($"The setting Praetor:Enabled must be true or false, not '{text}'.");
        }
    }
}
