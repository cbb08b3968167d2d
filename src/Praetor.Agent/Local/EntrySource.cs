namespace Praetor.Agent.Local;

/// <summary>Where a service or check of the agent comes from.</summary>
public enum EntrySource
{
    /// <summary>Defined in a configuration file.</summary>
    File,

    /// <summary>Registered through the API, and persisted on disk.</summary>
    Api,

    /// <summary>Only the catalog has it; the entry records that it must be deregistered.</summary>
    Catalog,
}
