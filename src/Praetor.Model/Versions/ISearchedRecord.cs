namespace Praetor.Model.Versions;

/// <summary>
/// A record that can use one of the <see cref="ClusterFeatures"/>, itself or in a nested record. Praetor.Generators
/// finds these records, and implements the interface for them.
/// </summary>
internal interface ISearchedRecord
{
    /// <summary>Adds the record's own features, and then those of its properties in the order of declaration.</summary>
    void Search(ref List<ClusterFeature>? found);
}
