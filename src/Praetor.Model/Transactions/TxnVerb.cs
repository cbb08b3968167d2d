namespace Praetor.Model.Transactions;

/// <summary>What a transaction can do with nodes, instances and checks.</summary>
public static class TxnVerb
{
    /// <summary>Reads the record, and fails if it does not exist.</summary>
    public const string Get = "get";

    /// <summary>Creates the record, or replaces it.</summary>
    public const string Set = "set";

    /// <summary>Writes the record if its index matches.</summary>
    public const string Cas = "cas";

    /// <summary>Deletes the record without a condition.</summary>
    public const string Delete = "delete";

    /// <summary>Deletes the record if its index matches.</summary>
    public const string DeleteCas = "delete-cas";
}
