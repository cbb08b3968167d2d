using Microsoft.Extensions.Configuration;
using Praetor.Client;

namespace Praetor.Hosting;

/// <summary>The keys below a prefix, as configuration.</summary>
public sealed class PraetorConfigurationSource(string prefix) : IConfigurationSource
{
    /// <summary>The options of the source's own client: configuration is loaded before there are services.</summary>
    public PraetorClientOptions Client { get; } = new();

    /// <summary>
    /// A file for the last good copy, which is used if the agent does not answer at the start; null means none. It is
    /// not encrypted; on Unix only its owner can read it. It is written in the background, and never with an empty
    /// list.
    /// </summary>
    public string? CacheFile { get; set; }

    /// <summary>
    /// Sees new settings first, without those of other sources: <c>it => it.Get&lt;Shop&gt;()</c>. If it throws, they
    /// are neither used nor copied, and a start takes the copy.
    /// </summary>
    public Action<IConfiguration>? Validate { get; set; }

    /// <summary>
    /// Whether the application starts with neither an answer nor a copy, and gets the keys later; true by default. If
    /// false, an empty list is no answer.
    /// </summary>
    public bool Optional { get; set; } = true;

    /// <summary>How long the start waits for an agent that neither answers nor refuses; 5 seconds by default.</summary>
    public TimeSpan LoadTimeout { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Gets the failures of the agent, the file and listeners for changes, once while the text stays the same. By
    /// default they go to standard error, since there is no logger yet.
    /// </summary>
    public Action<Exception> OnError { get; set; } =
        failure => Console.Error.WriteLine($"Praetor configuration: {failure.Message}");

    /// <inheritdoc/>
    public IConfigurationProvider Build(IConfigurationBuilder builder) =>
        new KeyValueConfigurationProvider(prefix.Trim('/') + "/", this);
}
